// The money that the built-in banks have moved in one run, as they report it.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "faults/input.h"
#include "properties/rows/provided_tables.h"
#include "simnet/address.h"

namespace compose {

struct Movement {
  bool is_refund = false;
  std::string id;  // of the payment intent, or of the refund
  std::string payment_intent;
  std::int64_t amount = 0;
  std::string currency;
  std::string idempotency_key;
  std::string metadata;  // JSON
  std::string purpose;   // equal if payer and metadata are, apart from metadata about the attempt
  std::int64_t at_us = 0;
  simnet::HostId bank = 0;
};

class BankRecords {
 public:
  // `line`: of the bank's file of comparisons.
  void take(simnet::HostId bank, std::int64_t now_us, const faults::Json& line);

  // Without the refunds that have failed.
  const std::vector<Movement>& movements() const { return movements_; }
  std::int64_t refunded(const Movement& charge) const;
  std::uint64_t changes() const { return changes_; }
  bool has_undelivered_events() const;

  // For each currency, what was charged and not refunded.
  rows::Table balances() const;
  rows::ProvidedTable table_of(bool of_refunds) const;  // or else of charges

 private:
  std::vector<Movement> movements_;
  std::uint64_t changes_ = 0;
  std::map<simnet::HostId, std::int64_t> undelivered_;  // events, by bank
};

// "45.00" for 4500.
std::string amount_words(std::int64_t amount);

inline constexpr const char* kBankBalances =
    "bank_balances";  // the name of BankRecords::balances()

}  // namespace compose
