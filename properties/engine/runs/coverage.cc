#include "properties/engine/runs/coverage.h"

#include <utility>

#include "simnet/world.h"

namespace fuzz {

void Coverage::reached(const simnet::World& world, std::string_view probe) {
  const std::uint64_t id = simnet::hash_bytes(probe);
  if (add(world, Feature::Kind::probe, id)) {
    probes_.emplace(probe, 1);
  }
  const simnet::Host* const host = world.running_host();
  const std::uint64_t last = std::exchange(last_probes_[host != nullptr ? host->id() : 0], id);
  if (last != 0 && last != id) {
    add(world, Feature::Kind::pair, simnet::StreamKey(last).at(id));
  }
}

void Coverage::in_state(const simnet::World& world, std::uint64_t state) {
  if (std::exchange(last_state_, state) != state) {
    add(world, Feature::Kind::state, simnet::StreamKey(0).at(state));
  }
}

bool Coverage::add(const simnet::World& world, Feature::Kind kind, std::uint64_t id) {
  constexpr std::size_t kFeaturesMax = 20'000;  // but for probes, which are few
  const std::int64_t at_ms = world.now().time_since_epoch() / std::chrono::milliseconds(1);
  const bool is_full = features_.size() >= kFeaturesMax && kind != Feature::Kind::probe;
  if (at_ms < from_ms_ || is_full || !known_.insert(id).second) {
    return false;
  }
  const simnet::Host* const host = world.running_host();
  features_.push_back({id, kind, at_ms, host != nullptr ? simnet::host_label(host->name()) : 0});
  return true;
}

}  // namespace fuzz
