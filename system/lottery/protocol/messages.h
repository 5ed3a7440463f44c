// The messages of the ledger: the commands that a log entry may hold, their replies, and the views
// that reads return. Those of purchases are here, the others in the headers that this one includes.
// Everything the ledger decides follows from a sequence of entries; an entry carries the leader's
// time stamp, so applying it reads no clock. Money is in integer minor units, times in microseconds
// of Unix time.
//
// A command is described once, and its encodings, its HTTP request and its identity under an
// idempotency key follow from that (docs/lottery/add-a-command.md):
//   kType      its name in logs and reports
//   kFormat    the format of entries that it came with; default: the first (entry_codec.h)
//   kPath      where a user posts it; it then has the members `user` and `key` (routes.h)
//   kDeskPath  where staff post it; it then has the members `staff` and `reason`
//   BOOST_DESCRIBE_STRUCT  its members, in the order in which they are stored
#pragma once

#include <boost/describe.hpp>
#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "system/lottery/protocol/conduct_messages.h"
#include "system/lottery/protocol/correction_messages.h"
#include "system/lottery/protocol/draw_messages.h"
#include "system/lottery/protocol/job_messages.h"
#include "system/lottery/protocol/lock_messages.h"
#include "system/lottery/protocol/outbox_messages.h"
#include "system/lottery/protocol/payment_messages.h"
#include "system/lottery/protocol/prize_messages.h"
#include "system/lottery/protocol/session_messages.h"
#include "system/lottery/protocol/wallet_messages.h"

namespace lottery {

// ---- Commands -------------------------------------------------------------

// Reserves `count` tickets: a pending transfer STOCK -> SOLD that expires. `sku` is what the buyer
// chooses: the draw's sku in `special`, his number in `numbered`, such as 004711, his numbers in
// ascending order in `pick`, such as 3-17-29; or kLucky in the last two. `seen_available` is the
// number of tickets that the buyer was shown; it decides nothing. `seen_version` is the version of
// the draw that he was shown; 0: unknown. He agrees to the price and closing time of that version,
// so the hold is refused when the draw has another version.
struct Hold {
  static constexpr std::string_view kType = "hold";
  static constexpr std::string_view kPath = "/v1/holds";
  std::string user = {};
  std::string key = {};
  std::string draw;
  std::string sku;
  std::int64_t count = 0;
  std::int64_t seen_available = 0;
  std::int64_t seen_version = 0;
};
BOOST_DESCRIBE_STRUCT(Hold, (), (user, key, draw, sku, count, seen_available, seen_version))

// Starts attempt n+1 to pay a held purchase. It is committed before anything is sent to the bank.
struct Pay {
  static constexpr std::string_view kType = "pay";
  static constexpr std::string_view kPath = "/v1/purchases/{purchase}/pay";
  std::string user = {};
  std::string key = {};
  std::string purchase = {};
  std::string card;
};
BOOST_DESCRIBE_STRUCT(Pay, (), (user, key, purchase, card))

// Gives up a purchase. A HELD one expires. A CHARGING one is abandoned, and refunded if the bank
// captures the money.
struct Cancel {
  static constexpr std::string_view kType = "cancel";
  static constexpr std::string_view kPath = "/v1/purchases/{purchase}/cancel";
  std::string user = {};
  std::string key = {};
  std::string purchase = {};
};
BOOST_DESCRIBE_STRUCT(Cancel, (), (user, key, purchase))

// Expires every HELD purchase whose deadline has passed.
struct ExpireHolds {
  static constexpr std::string_view kType = "expire_holds";
};
BOOST_DESCRIBE_STRUCT(ExpireHolds, (), ())

// Closes every open draw whose closing time has come. Irreversible: its HELD
// purchases expire and its CHARGING ones are abandoned.
struct CloseDraws {
  static constexpr std::string_view kType = "close_draws";
};
BOOST_DESCRIBE_STRUCT(CloseDraws, (), ())

inline constexpr std::int64_t kMaxCallsPerLease = 100;

// A worker asks for bank calls that are due. A lease only spreads the work; two
// workers with the same call do no harm, because the bank key is the same. A call is repeated for
// `repeat_for_us` after it was first handed out; 0: for ever.
struct LeaseBankCalls {
  static constexpr std::string_view kType = "lease_bank_calls";
  static constexpr std::size_t kFirstMembers = 3;
  std::string worker;
  std::int64_t limit = 0;
  std::int64_t repeat_for_us = 0;
  // A time that the bank's clock has reached. If log time is behind it, `repeat_for_us` counts from
  // here.
  std::int64_t bank_time_us = 0;
};
BOOST_DESCRIBE_STRUCT(LeaseBankCalls, (), (worker, limit, repeat_for_us, bank_time_us))

// A definite answer of the bank about `bank_key`: "captured" or "declined".
struct RecordCharge {
  static constexpr std::string_view kType = "record_charge";
  std::string purchase;
  std::string bank_key;
  std::string outcome;
};
BOOST_DESCRIBE_STRUCT(RecordCharge, (), (purchase, bank_key, outcome))

// The bank refunded under `refund_key`.
struct RecordRefund {
  static constexpr std::string_view kType = "record_refund";
  std::string purchase;
  std::string refund_key;
};
BOOST_DESCRIBE_STRUCT(RecordRefund, (), (purchase, refund_key))

// One row of the bank's settlement file: money that moved for `key`. `kind` is "charge", "refund"
// or "payout", `purchase` the id of the purchase or payout; `sequence` counts the bank's rows
// from 1.
struct RecordSettlement {
  static constexpr std::string_view kType = "record_settlement";
  std::int64_t sequence = 0;
  std::string kind;
  std::string key;
  std::string purchase;
  std::int64_t amount = 0;
};
BOOST_DESCRIBE_STRUCT(RecordSettlement, (), (sequence, kind, key, purchase, amount))

// The settlement file has been read to its end: what the bank did until `as_of_us` is in its first
// `sequence` rows. Ends the calls that had to be executed by then and were not.
struct EndBankCalls {
  static constexpr std::string_view kType = "end_bank_calls";
  std::int64_t sequence = 0;
  std::int64_t as_of_us = 0;
};
BOOST_DESCRIBE_STRUCT(EndBankCalls, (), (sequence, as_of_us))

// The log stores the index of a command, so new ones go to the end.
using CommandVariant =
    std::variant<OpenDraw, Hold, Pay, Cancel, ExpireHolds, CloseDraws, LeaseBankCalls, RecordCharge,
                 RecordRefund, RecordSettlement, SessionPut, AcquireLock, RenewLock, ReleaseLock,
                 PutPlan, AmendDraw, AckOutbox, LeaseJobs, RenewJob, CompleteJob, FailJob, SealDraw,
                 DrawNumbers, PublishDraw, CloseDraw, ReleaseJob, RecordWins, CreditPrizes, Spend,
                 Withdraw, RecordPayout, EndBankCalls, CorrectResult, UseProvider, LeasePayments,
                 RecordPayment, RecordDispute, RecordMovement, RefundPurchase, DecideDispute,
                 ReturnPayout, SetLimit, TakeBreak, MarkAccount, SetRule, EndPayments,
                 CorrectBalance, RecordStray, SettleStray, MarkRestored, ConfirmRestore>;

// Copying, moving and destroying so large a variant would add four seconds to each compilation that
// uses it, so messages.cc has them.
struct Command : CommandVariant {
  using CommandVariant::CommandVariant;
  Command();
  Command(const Command& other);
  Command(Command&& other) noexcept;
  Command& operator=(const Command& other);
  Command& operator=(Command&& other) noexcept;
  ~Command();
};

// One log entry: up to kMaxCommandsPerEntry commands, applied in one SQLite transaction. It may be
// empty, such as the entry with which a leader begins its term. `now_us` is the leader's time
// stamp. If it is not later than the time of the entry before, the entry's time is one microsecond
// after that one. If it is negative, the entry's time is the opposite number, also an earlier one.
struct Entry {
  std::int64_t index = 0;
  std::int64_t now_us = 0;
  std::vector<Command> commands;
};

// ---- Replies --------------------------------------------------------------

// HTTP status and JSON body. A reply to a command with a (user, key) is terminal unless its status
// is 202: the same key gets the same reply for ever.
struct Reply {
  int status = 0;
  std::string body;
  bool operator==(const Reply&) const = default;
};

// The body of a reply about a purchase.
struct PurchaseView {
  std::string purchase;
  std::string user;
  std::string draw;
  std::string sku;
  std::int64_t count = 0;
  std::int64_t price = 0;  // of the whole purchase
  std::string state;
  std::int64_t attempt = 0;
  std::int64_t expires_at_us = 0;
  std::vector<std::int64_t> tickets;
};
BOOST_DESCRIBE_STRUCT(PurchaseView, (),
                      (purchase, user, draw, sku, count, price, state, attempt, expires_at_us,
                       tickets))

// GET /v1/purchases: those of a user that are HELD or CHARGING.
struct PurchaseViews {
  std::vector<PurchaseView> purchases;
};
BOOST_DESCRIBE_STRUCT(PurchaseViews, (), (purchases))

// The body of every refusal.
struct ErrorView {
  std::string error;   // a stable word: sold_out, closed, key_reused, ...
  std::string detail;  // for people
};
BOOST_DESCRIBE_STRUCT(ErrorView, (), (error, detail))

// A bank call handed out by LeaseBankCalls. `kind` is "charge", "refund" or "payout".
struct BankCall {
  std::string kind;
  std::string purchase;  // or payout
  std::string key;       // the bank's idempotency key
  std::int64_t amount = 0;
  std::string card;               // or the account that gets a payout
  std::int64_t attempt = 0;       // of the purchase; counts definite declines + 1
  std::int64_t send = 0;          // how often this call was handed out, from 1
  std::int64_t not_after_us = 0;  // the bank must not execute it later; 0: no limit
};
BOOST_DESCRIBE_STRUCT(BankCall, (),
                      (kind, purchase, key, amount, card, attempt, send, not_after_us))

struct BankCalls {
  std::vector<BankCall> calls;
};
BOOST_DESCRIBE_STRUCT(BankCalls, (), (calls))

// The reply to EndBankCalls: the bank keys that are not used any more.
struct EndedCalls {
  std::vector<std::string> keys;
};
BOOST_DESCRIBE_STRUCT(EndedCalls, (), (keys))

// ---- Constants for the ledger and its callers ------------------------------

// Tokens number the commands of the log: index * kMaxCommandsPerEntry + position.
inline constexpr std::int64_t kMaxCommandsPerEntry = 1000;
inline constexpr std::int64_t kMaxTicketsPerPurchase = 100;
// OpenDraw refuses larger figures, so that the price and deadline of a purchase cannot overflow.
inline constexpr std::int64_t kMaxTicketPrice = 1'000'000'000'000;
inline constexpr std::int64_t kMaxHoldTtl_us = 1'000'000'000'000'000;
inline constexpr std::int64_t kMaxPayAttempts = 3;        // definite declines before FAILED
inline constexpr std::int64_t kPoolSharePercent = 50;     // of the price; the rest is HOUSE's
inline constexpr std::int64_t kLeaseBase_us = 6'000'000;  // a bank call is repeated after this
inline constexpr std::int64_t kLeaseMax_us = 12'000'000;  // ... doubled per send, up to this

// Whether a command of staff says who has given it, and why.
inline bool is_signed(std::string_view staff, std::string_view reason) {
  return !staff.empty() && !reason.empty() && std::ssize(staff) <= kMaxReasonBytes &&
         std::ssize(reason) <= kMaxReasonBytes;
}

}  // namespace lottery
