// S59: a request that is mistyped, forged or seldom made gets its documented answer, unless the
// lottery says that it is busy.
//
// Oracle: the lists in system/lottery/simulated/player/checklist.cc and universe/inspector.cc.
// Blind: all other requests; those whose sign-in may have run out.
#pragma once

#include "properties/evidence/property.h"

namespace properties {

class RightAnswers final : public Property {
 public:
  bool waits_for_its_case() const override { return true; }
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
};

}  // namespace properties
