// What puts the books right after something has gone wrong outside them: a restore from a backup, a
// movement that fits no payment, a wrong balance. The rules: docs/lottery/ledger-corrections.md.
#pragma once

#include <boost/describe.hpp>
#include <cstdint>
#include <string>
#include <string_view>

namespace lottery {

inline constexpr std::int64_t kMaxCorrection = 1'000'000'000'000;  // minor units

// Staff add to a balance, or with an amount below 0 take from it. Each `id` counts once for a
// customer. The reply is the BalanceView.
struct CorrectBalance {
  static constexpr std::string_view kType = "correct_balance";
  static constexpr int kFormat = 5;
  static constexpr std::string_view kDeskPath = "/balance";
  std::string customer;
  std::string id;
  std::int64_t amount = 0;
  std::string staff = {};
  std::string reason = {};
};
BOOST_DESCRIBE_STRUCT(CorrectBalance, (), (customer, id, amount, staff, reason))

// The payload of the notification `adjusted`.
struct AdjustmentView {
  std::int64_t amount = 0;
  std::int64_t at_us = 0;
  std::string kind;  // of the stray; empty: staff have corrected the balance
};
BOOST_DESCRIBE_STRUCT(AdjustmentView, (), (amount, at_us, kind))

// The kind of a stray that has moved no money: the provider has refused a payout, because the
// operator's balance there was too low.
inline constexpr std::string_view kUnfundedPayout = "unfunded_payout";
inline std::string unfunded_id(std::string_view payout) {
  return std::string("unfunded-").append(payout);
}

// With its sequence, the stray for a charge or refund in the journal of the built-in bank.
inline constexpr std::string_view kBankRowPrefix = "bank-row-";

// Adds to what waits for staff, with the members of a StrayView.
struct RecordStray {
  static constexpr std::string_view kType = "record_stray";
  static constexpr int kFormat = 5;
  std::string movement;
  std::string kind;
  std::string payment;
  std::string object;
  std::int64_t amount = 0;
};
BOOST_DESCRIBE_STRUCT(RecordStray, (), (movement, kind, payment, object, amount))

// Books a stray to the balance of `customer`; if that is empty, to the operator. The reply is the
// SettledStray.
struct SettleStray {
  static constexpr std::string_view kType = "settle_stray";
  static constexpr int kFormat = 5;
  static constexpr std::string_view kDeskPath = "/settle";
  std::string movement;
  std::string customer;
  std::string staff = {};
  std::string reason = {};
};
BOOST_DESCRIBE_STRUCT(SettleStray, (), (movement, customer, staff, reason))

// Kept as a session of kLedgerItself, under settled_note().
struct SettledStray {
  std::string kind;
  std::int64_t amount = 0;
  std::string customer;
  std::string decision;  // "<staff>: <reason>"
};
BOOST_DESCRIBE_STRUCT(SettledStray, (), (kind, amount, customer, decision))

inline constexpr std::string_view kSettledNote = "settled/";
inline std::string settled_note(std::string_view movement) {
  return std::string(kSettledNote).append(movement);
}

// A session of kLedgerItself with the Unix time, in microseconds, of the latest restore.
inline constexpr std::string_view kRestoreTimeNote = "restore-time/";

// The books come from a backup, so bank, provider and users may be ahead of them. Nothing is sold
// or paid out until ConfirmRestore. The reply to both is the RulesView.
struct MarkRestored {
  static constexpr std::string_view kType = "mark_restored";
  static constexpr int kFormat = 5;
};
BOOST_DESCRIBE_STRUCT(MarkRestored, (), ())

struct ConfirmRestore {
  static constexpr std::string_view kType = "confirm_restore";
  static constexpr int kFormat = 5;
  static constexpr std::string_view kDeskPath = "/confirm-restore";
  std::string staff = {};
  std::string reason = {};
};
BOOST_DESCRIBE_STRUCT(ConfirmRestore, (), (staff, reason))

}  // namespace lottery
