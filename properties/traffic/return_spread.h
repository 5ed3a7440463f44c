// S33: when an edge or a network fails, the phones that it served come back little by little. If
// all came at once, they would bring down the edge that they come to, and then the next one.
//
// Oracle: when phones lose their connection, and when they look for another one.
//
// At most a fifth of them within a quarter of a second. And each within five seconds, unless a
// fault has struck that can hold up a phone.
#pragma once

#include <deque>
#include <map>
#include <string>

#include "properties/evidence/property.h"

namespace properties {

class ReturnSpread final : public Property {
 public:
  bool waits_for_its_case() const override { return true; }
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  void judge_absence(simnet::Time at, const std::string& user, simnet::Time since);

  std::map<std::string, simnet::Time> away_;  // since when, of the pages that have not called yet
  bool keeps_time_ = false;                   // no fault has struck that can hold up a phone
  std::deque<simnet::Time> left_;   // pages opened and connections lost, lately
  std::deque<simnet::Time> calls_;  // within the window
};

}  // namespace properties
