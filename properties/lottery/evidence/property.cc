#include "properties/lottery/evidence/property.h"

#include <algorithm>
#include <utility>

namespace properties {

void Property::on_event(simnet::Time, const env::EventRef&, const Evidence&) {
  reads_events_ = false;
}
void Property::at_end(const FinalState&, const Reference&) {}

void Property::violated(simnet::Time at, Sentence what) {
  if (is_muted_) {
    return;
  }
  ++violation_count_;
  if (violations_.size() < kKept) {
    violations_.push_back({std::string(id()), at, std::move(what.text), std::move(what.mentions)});
  }
}

const FinalReplica& FinalState::furthest() const {
  return *std::ranges::max_element(replicas, {}, &FinalReplica::applied_index);
}

}  // namespace properties
