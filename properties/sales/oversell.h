// S1: at every index and for every sku, tickets sold plus tickets held never exceed tickets minted.
// The property checks the rows of the books and also the reference, so it detects a wrong ledger
// even when the ledger's own rows are consistent.
//
// Oracle: the rows of SOLD and MINT after each entry that concerns them, the same accounts of the
// reference, and all rows at the end. Blind: tickets that are issued without the accounts (S4 and
// S5 count tickets).
#pragma once

#include <map>
#include <string>

#include "properties/evidence/property.h"

namespace properties {

class Oversell final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  void check(simnet::Time at, std::string_view where, std::string_view sold_id, const Account& sold,
             const Account& minted);

  std::map<std::string, Account, std::less<>> minted_;  // MINT rows: a draw mints once
};

}  // namespace properties
