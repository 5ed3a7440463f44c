// S44: a planner decides by the rules of system/lottery/controller/scaler.h. It adds servers as
// soon as the load needs them, and gives one back after each half minute of calm, not sooner and
// not later.
//
// Oracle: the load that the planner has measured and expects, which L15 and L7 compare with the
// requests that really come, and the true reading of its clock. Blind: audits.
#pragma once

#include <map>
#include <string>

#include "properties/evidence/property.h"

namespace properties {

class Scaling final : public Property {
 public:
  bool waits_for_its_case() const override { return true; }
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  std::map<std::string, simnet::Duration> calm_since_;  // by planner, on its clock
};

}  // namespace properties
