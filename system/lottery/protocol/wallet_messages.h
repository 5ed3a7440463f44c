// A user's balance: prizes come in; tickets are bought from it, or the money is paid out to a bank
// account.
#pragma once

#include <boost/describe.hpp>
#include <cstdint>
#include <string>
#include <string_view>

namespace lottery {

// Pays a held purchase from the balance, without the bank: it is CONFIRMED at once, or refused.
struct Spend {
  static constexpr std::string_view kType = "spend";
  static constexpr std::string_view kPath = "/v1/purchases/{purchase}/spend";
  std::string user = {};
  std::string key = {};
  std::string purchase = {};
};
BOOST_DESCRIBE_STRUCT(Spend, (), (user, key, purchase))

// Pays money out. The amount leaves the balance at once; it comes back if the bank rejects the
// account.
struct Withdraw {
  static constexpr std::string_view kType = "withdraw";
  static constexpr std::string_view kPath = "/v1/payouts";
  std::string user = {};
  std::string key = {};
  std::int64_t amount = 0;  // minor units
  std::string account;      // the user's, at his bank
};
BOOST_DESCRIBE_STRUCT(Withdraw, (), (user, key, amount, account))

// A definite answer of the bank about `bank_key`: "paid" or "rejected".
struct RecordPayout {
  static constexpr std::string_view kType = "record_payout";
  std::string payout;
  std::string bank_key;
  std::string outcome;
};
BOOST_DESCRIBE_STRUCT(RecordPayout, (), (payout, bank_key, outcome))

// The body of a reply about a payout.
struct PayoutView {
  std::string payout;
  std::string user;
  std::int64_t amount = 0;
  std::string state;  // PAYING, PAID or RETURNED
};
BOOST_DESCRIBE_STRUCT(PayoutView, (), (payout, user, amount, state))

struct BalanceView {
  std::string user;
  std::int64_t balance = 0;  // what he can spend
  std::int64_t leaving = 0;  // payouts under way
};
BOOST_DESCRIBE_STRUCT(BalanceView, (), (user, balance, leaving))

}  // namespace lottery
