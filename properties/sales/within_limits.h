// S48: nobody reserves, pays or is paid out against a limit or break that he has set, or against
// what staff have decided. A cut holds from its entry on, also for tickets that are reserved
// already; a rise holds a day later.
//
// Oracle: the reference, which keeps its own count of what each user has paid and won.
#pragma once

#include "properties/evidence/property.h"

namespace properties {

class WithinLimits final : public Property {
 public:
  bool waits_for_its_case() const override { return true; }
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
};

}  // namespace properties
