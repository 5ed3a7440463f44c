// Compares the complete books of the ledger with the reference.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "properties/lottery/evidence/book_rows.h"

namespace properties {

struct Differences {
  std::uint64_t compared = 0;
  std::uint64_t count = 0;
  std::vector<std::string> first;  // sentences, the first few

  void add(std::string sentence);
};

// A sentence when the row differs from the reference, otherwise empty. A missing row equals an
// account whose figures are all zero.
std::string difference(std::string_view id, const Account& row, const Account& expected);
std::string difference(const PurchaseRow& row, const Purchase* expected);

Differences compare_accounts(const std::vector<AccountRow>& rows, const ReferenceBooks& expected);
// Transfers, purchases, tickets and the plain tables.
Differences compare_rest(store::Database& books, const ReferenceLedger& expected);

}  // namespace properties
