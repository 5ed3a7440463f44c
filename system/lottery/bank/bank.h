// A simulated bank with its own books. It captures, refunds and pays out under idempotency keys,
// which it keeps as long as agreed, and publishes a settlement file. Cards and accounts whose token
// contains "declined" are refused; every other one works.
//
// POST /v1/charges, /v1/refunds and /v1/payouts take a BankRequest. GET /v1/outcomes/<key> tells
// what became of a key: 404 says nothing about the money, because the outcome may be on its way.
// What the bank could not answer properly it tells its merchant later (BankEvent).
//
// Settings (env::Env::setting) make it misbehave as real banks do:
//   bank.latency_ms         added to every charge, refund and payout before it is decided
//   bank.refuse_ppm         answers 503 without acting
//   bank.fail_after_ppm     acts, then answers 503
//   bank.mute_ppm           acts, then never answers
//   bank.calls_max          more calls than that at once are refused with 429
//   bank.query_lag_ms       GET /v1/outcomes knows only outcomes that are older
//   bank.settlement_lag_ms  the settlement file has only rows that are older
//   bank.forget_ppm         captures, then forgets the key, although it promised to keep it
// An answer is definite only when it was stored. A request whose key is still being processed gets
// a 409, as with Stripe. Limits: no partial captures, no disputes.
#pragma once

#include <deque>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "system/env/waiter.h"
#include "system/lottery/bank/bank_books.h"
#include "system/lottery/protocol/protocol.h"
#include "system/rpc/http.h"
#include "system/store/backup_source.h"
#include "system/traffic/callers.h"

namespace lottery {

class Bank {
 public:
  // Opens its books and listens. The returned object is the process's root.
  // `terms`: what was agreed with the merchant. `listeners`: his servers that take BankEvents.
  static std::shared_ptr<Bank> start(env::Env& env, BankTerms terms = {},
                                     std::vector<env::Endpoint> listeners = {});

  Bank(env::Env& env, BankTerms terms, std::vector<env::Endpoint> listeners);

  env::awaitable<void> drain(env::Instant deadline);
  // From now on it ends when a caller knows of rows that its journal lacks.
  void guard_journal() { guards_journal_ = true; }
  store::BackupSource backup_source() { return {&books_.database()}; }

 private:
  env::awaitable<rpc::HttpResponse> handle(rpc::HttpRequest request);
  env::awaitable<rpc::HttpResponse> act(std::string kind, rpc::HttpRequest request);
  env::awaitable<rpc::HttpResponse> answer_badly_or(rpc::HttpResponse response, BankEvent event);
  env::awaitable<void> tell_later(BankEvent event);
  // False: it has not, and the process ends.
  bool has_rows_up_to(std::int64_t settled);
  rpc::HttpResponse outcome_of(const std::string& key);
  // The outcome once it is stored; null: the disk failed. Calls that come while the disk is busy
  // are decided together.
  env::awaitable<std::optional<std::string>> decide(MoneyCall call);
  env::awaitable<void> decide_what_waits();
  void decide_some();
  rpc::HttpResponse settlement(std::int64_t after);
  template <class Ask>
  auto from_books(Ask ask) -> std::optional<decltype(ask())>;
  bool chance(std::string_view setting);

  env::Env& env_;
  BankBooks books_;
  rpc::ServerPtr server_;
  std::set<std::string> in_progress_;
  std::int64_t rows_seen_ = 0;  // the journal has at least so many
  bool guards_journal_ = false;
  struct Undecided {
    MoneyCall call;
    env::WaiterPtr<std::optional<std::string>> outcome;
  };
  std::deque<Undecided> undecided_;
  std::optional<traffic::HttpCaller> merchant_;  // null: nobody listens
};

}  // namespace lottery
