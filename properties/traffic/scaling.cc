#include "properties/traffic/scaling.h"

#include <algorithm>

namespace properties {
namespace {

constexpr auto kCalmEnough = std::chrono::seconds(30);

}  // namespace

// A planner that has just taken over has not heard every edge twice, so its calm begins anew.
void Scaling::on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) {
  const auto* planned = event.as<lottery::FleetPlanned>();
  if (planned == nullptr || evidence.is_audit()) {
    return;
  }
  const std::int64_t each = evidence.outside->setup().requests_per_server;
  if (each == 0) {
    return;
  }
  expect(planned->requests_per_server == each, at, [&] {
    return planned->planner + " reckons with " + std::to_string(planned->requests_per_server) +
           " requests per server, and was told " + std::to_string(each);
  });
  const simnet::Duration now = evidence.outside->clock_of(planned->planner);
  simnet::Duration& calm_since = calm_since_.try_emplace(planned->planner, now).first->second;
  const std::int64_t load = std::max(planned->measured, planned->expected);
  const std::int64_t before = planned->before;
  std::int64_t right = before;
  if (10 * load > 11 * before * each) {
    right = std::min({(load + each - 1) / each, std::max(2 * before, before + 4), planned->most});
    calm_since = now;
  } else if (planned->complete == 0 || 10 * load > 9 * (before - 1) * each) {
    calm_since = now;
  } else if (now - calm_since >= kCalmEnough && before > planned->floor) {
    right = before - 1;
    calm_since = now;
  }
  expect(planned->servers == right, at, [&] {
    return planned->planner + " goes from " + std::to_string(before) + " to " +
           std::to_string(planned->servers) + " app servers at " + std::to_string(load) +
           " requests per second, and the rules say " + std::to_string(right);
  });
}

}  // namespace properties
