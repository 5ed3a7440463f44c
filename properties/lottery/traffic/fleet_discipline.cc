// S24: nobody is left with too few app servers because a planner knew too little. The number of
// servers falls only when every edge was heard and the rest can carry what users ask for, never
// below those that always run; and the provider never goes back to an older plan.
//
// Oracle: the requests that reach the edges, counted here. Blind: servers that crash.
#include <deque>

#include "properties/lottery/evidence/property.h"
#include "system/lottery/protocol/events.h"
#include "system/traffic/events.h"

namespace properties {

class FleetDiscipline final : public OccasionalProperty {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  void judge(simnet::Time at, const lottery::FleetPlanned& planned);

  std::deque<simnet::Time> requests_;  // of the last ten seconds
  std::int64_t generation_ = 0;        // as last applied
};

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
    expect(applied->generation >= generation_, at, "the provider went back from plan {} to plan {}",
           generation_, applied->generation);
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

template Checker make_property<FleetDiscipline>(const SharedEvidence&);

}  // namespace properties
