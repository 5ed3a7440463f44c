// Ports, headers and request bodies of the lottery's services.
#pragma once

#include <boost/describe.hpp>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace lottery {

inline constexpr std::uint16_t kHttpPort = 80;       // edge, app, bank, beacon, auditor
inline constexpr std::uint16_t kLedgerPort = 7000;   // frames
inline constexpr std::uint16_t kReplicaPort = 7001;  // between the ledger's replicas

// Where tickets are reserved. Edges keep users waiting there, so no other spelling leads to it.
inline constexpr std::string_view kHoldsPath = "/v1/holds";

// What begins like this says that a user has signed out (accounts/logins.h). Each of his requests
// asks for it first.
inline constexpr std::string_view kSignInsEnded = "/v1/sessions/ended-";

// Signing in and out, and all else about accounts (accounts/registry.h).
inline constexpr std::string_view kAccountsPath = "/v1/accounts/";
// Whether payments work (payments/desk.h).
inline constexpr std::string_view kProviderHealthPath = "/provider";
// Bank, auditor and app servers answer with a RecordsView; the app servers for the provider.
inline constexpr std::string_view kRecordsPath = "/records";
// What staff do (payments/desk.h).
inline constexpr std::string_view kStaffPath = "/v1/staff/";

// Header names, lower case.
inline constexpr std::string_view kLoginHeader = "x-login";  // proves kUserHeader
inline constexpr std::string_view kKeyHeader = "idempotency-key";
inline constexpr std::string_view kUserHeader = "x-user";
// Present on replies whose status and body come from the ledger.
inline constexpr std::string_view kLedgerHeader = "x-ledger";

// On a reply: the index of the log that it reflects. On a read: the index that the answer must have
// reached.
inline constexpr std::string_view kWatermarkHeader = "x-watermark";

// The waiting room (edge/waiting_room.h). A user's place in the queue, and his pass once he is in.
// The browser returns both with its next requests.
inline constexpr std::string_view kPlaceHeader = "x-place";
inline constexpr std::string_view kPassHeader = "x-pass";

// How fresh a read must be.
//   linear: not older than any write acknowledged to anybody before the read began
//   session: not older than the watermark that the reader brings
//   stale: whatever the replica has
inline constexpr std::string_view kLinear = "linear";
inline constexpr std::string_view kSession = "session";
inline constexpr std::string_view kStale = "stale";

// Tells workers which kinds of work are due in the ledger.
struct DueView {
  static constexpr std::size_t kFirstMembers = 7;
  bool bank_calls = false;
  bool holds = false;
  bool draws = false;
  bool jobs = false;
  std::int64_t settled_sequence = 0;
  // The earliest not_after_us of the bank calls without an outcome; 0: none has one.
  std::int64_t first_not_after_us = 0;
  std::string next_step;  // the draw that waits to be sealed, drawn or published; empty: none
  bool is_restored = false;  // and not confirmed yet
  // A customer whose payments EndPayments would end, the first by name; empty: none.
  std::string restrained = {};
};
BOOST_DESCRIBE_STRUCT(DueView, (),
                      (bank_calls, holds, draws, jobs, settled_sequence, first_not_after_us,
                       next_step, is_restored, restrained))

// What the merchant and the bank have agreed on. The bank executes a call before its not_after_us
// or never (BankRequest).
struct BankTerms {
  // How long the bank remembers what became of an idempotency key; 0: for ever.
  std::int64_t keys_kept_us = 0;

  // How long the merchant repeats a call. Half of the time is left for clocks that differ and for
  // messages that are late. 0: for ever.
  std::int64_t repeat_for_us() const { return keys_kept_us / 2; }
};

// What a server holds of lotteries that have run. A ledger asks before it bootstraps.
struct RecordsView {
  bool of_this_lottery = false;
  bool of_another = false;  // which has other secrets
};
BOOST_DESCRIBE_STRUCT(RecordsView, (), (of_this_lottery, of_another))

// One row of the bank's settlement file.
struct SettlementRow {
  std::int64_t sequence = 0;
  std::string kind;
  std::string key;
  std::string reference;
  std::int64_t amount = 0;
};
BOOST_DESCRIBE_STRUCT(SettlementRow, (), (sequence, kind, key, reference, amount))

// `as_of_us`: everything that the bank did until then is in these rows and those before them, and
// no call with a not_after_us up to then will ever be executed. 0: more rows follow, or the bank
// keeps its keys for ever.
struct SettlementFile {
  std::vector<SettlementRow> rows;
  std::int64_t as_of_us = 0;
};
BOOST_DESCRIBE_STRUCT(SettlementFile, (), (rows, as_of_us))

// With each BankRequest: the last row of the bank's journal that the ledger has.
inline constexpr std::string_view kSettledHeader = "x-settled";

// POST /v1/charges, /v1/refunds and /v1/payouts of the bank.
struct BankRequest {
  std::string reference;  // the merchant's purchase or payout
  std::int64_t amount = 0;
  std::string card;               // payouts: the account
  std::int64_t not_after_us = 0;  // the bank's clock; 0: the call may be executed at any time
};
BOOST_DESCRIBE_STRUCT(BankRequest, (), (reference, amount, card, not_after_us))

// `outcome`: captured, declined or refunded; paid or rejected. The bank answers with it only after
// it has stored the outcome.
struct BankAnswer {
  std::string outcome;
};
BOOST_DESCRIBE_STRUCT(BankAnswer, (), (outcome))

// POST /v1/bank-events of an app server: the bank tells what became of a call that it did not
// answer. It may come late, twice or never.
struct BankEvent {
  std::string kind;  // charge, refund or payout
  std::string key;
  std::string reference;
  std::string outcome;
};
BOOST_DESCRIBE_STRUCT(BankEvent, (), (kind, key, reference, outcome))

// GET /v1/rounds/<round> of the beacon.
struct BeaconValue {
  std::int64_t round = 0;
  std::string value;  // hex
};
BOOST_DESCRIBE_STRUCT(BeaconValue, (), (round, value))

// GET /v1/manifests/<draw> of the auditor: what he computes from the tickets of a closed draw.
struct ManifestView {
  std::int64_t count = 0;
  std::int64_t sum = 0;
  std::string root;
};
BOOST_DESCRIBE_STRUCT(ManifestView, (), (count, sum, root))

struct SessionRequest {
  std::int64_t version = 0;
  std::string data;
};
BOOST_DESCRIBE_STRUCT(SessionRequest, (), (version, data))

}  // namespace lottery
