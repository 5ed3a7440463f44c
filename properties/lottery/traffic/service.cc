// L12: without faults the lottery serves everybody at once. Each request of a user is answered at
// the first try, and a hold that has run out is released within kReleased_us.
//
// Faults excuse delays, and the other properties are content with a lottery that refuses everybody.
// So this one judges only universes without faults, such as those of the scenario `calm`.
//
// Oracle: what the browsers repeat and what they receive; the purchases of the reference. Blind:
// how long a request takes, as long as the browser does not give up.
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "properties/lottery/evidence/property.h"

namespace properties {

class Service final : public Property {
 public:
  bool without_faults_only() const override { return true; }
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  static constexpr std::int64_t kReleased_us = 5'000'000;

  void look_for_overdue(simnet::Time at, const Reference& reference);
  // Kept until the end, when it is known whether any fault struck.
  void note(simnet::Time at, std::string what);

  std::set<std::pair<std::string, std::int64_t>>
      looks_;  // reads without an answer, by user and number
  std::optional<Violation> first_;
  std::uint64_t served_ = 0;
};

void Service::note(simnet::Time at, std::string what) {
  if (!first_) {
    first_ = Violation{std::string(id()), at, std::move(what)};
  }
}

void Service::look_for_overdue(simnet::Time at, const Reference& reference) {
  const ReferenceLedger& state = reference.state();
  for (const PurchaseId& id : state.open_purchases()) {
    const Purchase& purchase = state.purchases().at(id);
    if (purchase.state == PurchaseState::held &&
        purchase.expires_at_us + kReleased_us < state.now_us()) {
      note(at, "purchase " + purchase.text + " of " + purchase.user +
                   " still holds its tickets long after its time");
    }
  }
}

void Service::on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) {
  if (!first_ && !evidence.reference.folded().empty()) {
    look_for_overdue(at, evidence.reference);
  }
  if (const auto* repeated = event.as<lottery::UserRepeated>()) {
    if (repeated->why == "retry") {
      note(at, "user " + repeated->user + " had to repeat the request with key " + repeated->key);
    }
  } else if (const auto* looked = event.as<lottery::ClientLooked>()) {
    looks_.emplace(looked->user, looked->look);
  } else if (const auto* saw = event.as<lottery::ClientSaw>()) {
    looks_.erase({saw->user, saw->look});
    ++served_;
  }
}

void Service::at_end(const FinalState& final, const Reference&) {
  if (!final.healed || !final.faultless) {
    return;
  }
  checked(served_);
  expect(!first_, final.at, [&] { return first_->what; });
  expect(looks_.empty(), final.at, [&] {
    return "user " + looks_.begin()->first + " read something and got no answer, and " +
           std::to_string(looks_.size() - 1) + " other reads were not answered either";
  });
}

template Checker make_property<Service>(const SharedEvidence&);

}  // namespace properties
