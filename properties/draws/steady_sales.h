// L13: while the prizes of one draw are found and paid, buyers of the next one do not wait
// noticeably longer. The 99th percentile of the time from a press on "buy" to the answer stays
// within twice its value before. Virtual time, so the answer is the same in every run of a seed.
//
// Oracle: the time from a press on "buy" to the answer; its 99th percentile before and while the
// prizes of another draw are found and paid. Only universes with 50 buyers in each of the two
// phases are judged, such as those of result_burst. The network's slow tail is taken off each time:
// about one buyer in a hundred meets it, so it alone would decide the percentile.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "properties/evidence/property.h"

namespace properties {

class SteadySales final : public Property {
 public:
  bool without_faults_only() const override { return true; }
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  using Waits = std::vector<simnet::Time::duration>;

  std::map<std::string, simnet::Time> pressed_;  // by user and key
  bool paying_ = false;                          // the prizes of a draw are found or paid now
  Waits before_;
  Waits meanwhile_;
};

}  // namespace properties
