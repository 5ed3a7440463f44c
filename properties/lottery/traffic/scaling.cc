// S44: a planner decides by the rules of system/lottery/controller/scaler.h. It adds servers as
// soon as the load needs them, and gives one back after each half minute of calm, not sooner and
// not later.
//
// Oracle: the load that the planner has measured and expects, which L15 and L7 compare with the
// requests that really come, and the true reading of its clock. Blind: audits.
#include <algorithm>
#include <map>
#include <string>

#include "properties/lottery/evidence/property.h"

namespace properties {
namespace {

constexpr auto kCalmEnough = std::chrono::seconds(30);

}  // namespace

class Scaling final : public OccasionalProperty {
 public:
  // A planner that has just taken over has not heard every edge twice, so its calm begins anew.
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override {
    const auto* planned = event.as<lottery::FleetPlanned>();
    if (planned == nullptr || evidence.is_audit()) {
      return;
    }
    const std::int64_t each = evidence.outside->setup().requests_per_server;
    if (each == 0) {
      return;
    }
    expect(planned->requests_per_server == each, at,
           "{} reckons with {} requests per server, and was told {}", planned->planner,
           planned->requests_per_server, each);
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
    expect(planned->servers == right, at,
           "{} goes from {} to {} app servers at {} requests per second, and the rules say {}",
           planned->planner, before, planned->servers, load, right);
  }

 private:
  std::map<std::string, simnet::Duration> calm_since_;  // by planner, on its clock
};

template Checker make_property<Scaling>(const SharedEvidence&);

}  // namespace properties
