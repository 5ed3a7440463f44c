// S13: each prize is credited once, with the right amount, to the owner of the ticket; nobody else
// gets anything; and nothing is left on the accounts of a settled draw. Every ticket is checked and
// every win is found, also one that pays nothing.
//
// Oracle: every ticket of the final books is checked again, and compared with the transfers to the
// balances. Nothing may be left on the accounts of a settled draw.
#pragma once

#include "properties/draws/draw_record.h"
#include "properties/evidence/property.h"

namespace properties {

class PrizesPaid final : public Property {
 public:
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  void check_draw(simnet::Time at, store::Database& books, const DrawRecord& record);
  void check_counts(simnet::Time at, store::Database& books, const DrawRecord& record,
                    std::int64_t wins);
  void check_accounts(simnet::Time at, store::Database& books, const DrawRecord& record);
};

}  // namespace properties
