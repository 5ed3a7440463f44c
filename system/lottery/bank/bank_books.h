// The books of the simulated bank: what became of each idempotency key, and each movement of money.
// They emit what was decided once it is stored, and again after a restart, because the process may
// have ended between the two.
//
// Their clock does not go back while the process runs, whatever the server's clock does: what the
// bank has promised about a moment that is over stays true.
//
// How long the bank keeps its keys is agreed with the merchant (`BankTerms`): for ever, or for some
// time. Real banks keep them for a day or a month. Then each call has a `not_after_us`, after which
// the bank refuses it, and the settlement file says up to which moment it is complete. A call that
// is missing there, and that may not be executed any more, never happened; nothing else proves
// that.
//
// A bank may also break its promise and forget a key at once. It then charges again when the
// merchant asks again, and the second charge appears in the settlement file.
//
// Limits:
// No partial captures, no disputes, no cancelling by key. It sends events only for calls that it
// did not answer properly. It forgets no key of a refund or payout too soon: who pays out twice has
// nobody to ask for the money.
//
// After a restart its clock goes on from the latest movement of money and the latest promise about
// the settlement file. If the server's clock is behind by then, a decline that is younger is
// decided anew, with the same result. Only the latest promise is stored. When the file is suddenly
// published later (`bank.settlement_lag_ms`), that promise reaches less far than the one before it,
// and the bank may then execute a call that the earlier file excluded.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "system/env/env.h"
#include "system/lottery/protocol/events.h"
#include "system/lottery/protocol/protocol.h"
#include "system/store/migration.h"

namespace lottery {

const store::Schema& bank_schema();

// A charge, refund or payout that somebody asks for.
struct MoneyCall {
  std::string kind;
  std::string key;
  BankRequest request;
};

// All functions throw store::Error.
class BankBooks {
 public:
  static constexpr std::size_t kTogether = 64;  // calls that are decided at once

  BankBooks(env::Env& env, BankTerms terms);

  void tell_last_decisions_again();
  store::Database& database() { return books_; }

  // The outcome stored under the key; empty when there is none, or when the bank need not remember
  // it any more.
  // `older_than_us`: outcomes that are younger count as none.
  std::string outcome(std::string_view key, std::int64_t older_than_us = 0);

  // Decides calls, stores the decisions and moves the money. Returns the outcomes in the same
  // order; an empty one for a call that came after its not_after_us.
  // REQUIRES: outcome(key) is empty for each, no key comes twice, and there are at most kTogether.
  std::vector<std::string> decide(const std::vector<MoneyCall>& calls);

  bool has_records();  // of any call
  std::int64_t last_row();  // of the journal; 0: there is none
  // As if the key had never been used, although the bank promised to keep it.
  void forget(std::string_view key);

  // The rows after this sequence that are at least `lag_us` old.
  SettlementFile settlement(std::int64_t after, std::int64_t lag_us);

 private:
  std::int64_t now_us();
  // Stores one decision. What it moved is added to `moved`.
  std::string decide(const MoneyCall& call, std::vector<BankMoved>& moved);
  bool moved_before(const std::string& key);
  void promise(std::int64_t as_of_us);

  env::Env& env_;
  const BankTerms terms_;
  store::Database books_;
  std::int64_t now_us_ = 0;
};

}  // namespace lottery
