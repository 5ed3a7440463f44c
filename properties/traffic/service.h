// L12: without faults the lottery serves everybody at once. Each request of a user is answered at
// the first try, and a hold that has run out is released within kReleased_us.
//
// Faults excuse delays, and the other properties are content with a lottery that refuses everybody.
// So this one judges only universes without faults, such as those of the scenario `calm`.
//
// Oracle: what the browsers repeat and what they receive; the purchases of the reference. Blind:
// how long a request takes, as long as the browser does not give up.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <utility>

#include "properties/evidence/property.h"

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

}  // namespace properties
