#include "properties/traffic/fleet_discipline.h"

#include "system/lottery/protocol/events.h"
#include "system/traffic/events.h"

namespace properties {
namespace {

constexpr std::int64_t kLately_s = 10;

}  // namespace

void FleetDiscipline::on_event(simnet::Time at, const env::EventRef& event, const Evidence&) {
  const auto* asked = event.as<traffic::ServerAsked>();
  if ((asked != nullptr && asked->choice == 1) || event.as<traffic::RequestRefused>() != nullptr) {
    requests_.push_back(at);
    while (requests_.front() < at - std::chrono::seconds(kLately_s)) {
      requests_.pop_front();
    }
  } else if (const auto* planned = event.as<lottery::FleetPlanned>()) {
    if (planned->requests_per_server > 0) {
      judge(at, *planned);
    }
  } else if (const auto* applied = event.as<lottery::FleetApplied>()) {
    expect(applied->generation >= generation_, at, [&] {
      return "the provider went back from plan " + std::to_string(generation_) + " to plan " +
             std::to_string(applied->generation);
    });
    generation_ = applied->generation;
  }
}

void FleetDiscipline::judge(simnet::Time at, const lottery::FleetPlanned& planned) {
  while (!requests_.empty() && requests_.front() < at - std::chrono::seconds(kLately_s)) {
    requests_.pop_front();
  }
  const auto requests = static_cast<std::int64_t>(requests_.size());
  const std::int64_t carries = planned.servers * planned.requests_per_server * kLately_s;
  const bool fewer = planned.servers < planned.before;
  expect(planned.servers >= planned.floor &&
             (!fewer || (planned.complete == 1 && 2 * requests <= 3 * carries)),
         at, [&] {
           return planned.planner + " goes from " + std::to_string(planned.before) + " to " +
                  std::to_string(planned.servers) + " app servers, which can carry " +
                  std::to_string(carries) + " requests in ten seconds, and " +
                  std::to_string(requests) + " came" +
                  (planned.complete == 1 ? "" : ", and not every edge was heard");
         });
}

}  // namespace properties
