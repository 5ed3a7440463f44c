// S12: the numbers of a draw are what seed, tickets and beacon give, and no seed serves twice. No
// ticket or number is drawn for two places.
//
// Oracle: the final books, from which everything is computed again.
// tests/system/lottery/rules/draw_numbers_test.cc and tests/system/randomness check that all
// numbers are equally likely.
#pragma once

#include "properties/evidence/property.h"

namespace properties {

class DrawnNumbers final : public Property {
 public:
  void at_end(const FinalState& final, const Reference& reference) override;
};

}  // namespace properties
