#include "properties/lottery/monitors/monitor.h"

#include "system/probe/threshold.h"

namespace properties {

std::optional<Monitor::Context> Monitor::Context::of(simnet::Time at, const Outside* outside,
                                                     const Reference& reference) {
  const simnet::Host* const host = outside != nullptr ? outside->running_host() : nullptr;
  if (host == nullptr || host->dying()) {
    return std::nullopt;
  }
  return Context{at, *host, *outside, reference};
}

bool Monitor::Context::is_late(std::optional<simnet::Duration> due) const {
  using enum faults::Kind;
  constexpr std::chrono::milliseconds kRounding(1);
  return due && now() > *due + kRounding && at > host.busy_until() + kRounding &&
         !outside.has_struck(pause) && !outside.has_struck(pause_leader) &&
         !outside.has_struck(clock_drift);
}

// A timer that was set before a drift began or ended fires at another time of this clock.
bool Monitor::Context::is_early(simnet::Duration due) const {
  return now() < due && !outside.has_struck(faults::Kind::clock_drift);
}

std::uint64_t Monitor::Context::size_of(std::string_view file) const {
  const simnet::FileImage* const image = host.used_disk()->image(file);
  return image != nullptr ? image->size() : 0;
}

std::int64_t Monitor::threshold(const char* name) { return probe::thresholds().at(name).value; }

}  // namespace properties
