#include "traces/compose/checks/rest.h"

#include <algorithm>
#include <utility>

namespace compose {

void Rest::begin(simnet::Time quiet_since) {
  has_begun_ = true;
  active_at_ = std::max(active_at_, quiet_since);
}

bool Rest::is_heartbeat(const rows::Commit& commit) {
  constexpr int kBeats = 3;
  return has_begun_ && commit.first_write != calls::kNone &&
         ++repetitions_[calls_[commit.first_write].request.operation] > kBeats &&
         !may_matter_(commit);
}

void Rest::update(const std::vector<rows::Commit>& commits) {
  commits_ += commits.size();
  for (const rows::Commit& commit : commits) {
    if (!is_heartbeat(commit)) {
      active_at_ = world_.now();
      activity_ = "writes to " + (commit.tables.empty() ? world_.host(commit.host).name()
                                                        : *commit.tables.begin());
    }
  }
  if (std::exchange(movements_, records_.changes()) != records_.changes()) {
    active_at_ = world_.now();
    activity_ = "payments";
  }
}

std::string Rest::obstacle() const {
  return records_.has_undelivered_events() ? "events that the bank cannot deliver" : activity_;
}

}  // namespace compose
