// S36: a draw gets its numbers only when the beacon round that it named is due, and the beacon
// tells nobody a value before its round. Whoever had that value earlier could compute the numbers
// while others cannot.
//
// Oracle: the true time, the faults of the beacon's clock, the draws of the reference, and what
// curious users are told. Blind: audits, which know no true time.
#pragma once

#include <set>
#include <string>

#include "properties/evidence/excuses.h"
#include "properties/evidence/property.h"
#include "system/lottery/protocol/curious_events.h"

namespace properties {

class NotYet final : public Property {
 public:
  explicit NotYet(Excuses& excuses) : excuses_(excuses) {}

  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  // By how much the moment `due_us` is still to come, by any clock that the beacon can have.
  std::int64_t too_early_us(simnet::Time at, std::int64_t due_us, const Outside& outside);
  void on_told(simnet::Time at, const lottery::CuriousGot& got, const Evidence& evidence);

  std::set<std::string> drawn_;
  Excuses& excuses_;
};

}  // namespace properties
