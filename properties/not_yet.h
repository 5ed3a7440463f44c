// S36: a draw gets its numbers only when the beacon round that it named is due. Whoever had
// that value earlier could compute the numbers while others cannot.
//
// Oracle: the true time, the faults of the beacon's clock, and the draws of the reference. Blind:
// audits, which know no true time; a value that is known early and used only in time.
#pragma once

#include <set>
#include <string>

#include "properties/property.h"

namespace properties {

class NotYet final : public Property {
 public:
  std::string_view id() const override { return "S36"; }
  std::string_view statement() const override {
    return "no draw gets its numbers before the moment that was announced for them";
  }
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& /*final*/, const Reference& /*reference*/) override {}

 private:
  std::set<std::string> drawn_;
};

}  // namespace properties
