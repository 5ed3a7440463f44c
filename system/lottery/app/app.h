// The app server: the client-facing API in front of the ledger. Keeps no state of its own; a crash
// loses nothing.
//
//   GET  /v1/draws/{id}                          what is on sale
//   POST the kPath of a command     (key, user)  protocol/routes.h; such as /v1/holds
//   GET  /v1/purchases/{id}         (user)       the state of a purchase
//   GET  /v1/results/{draw}                      numbers and prizes, once they are published
//   GET  /v1/balance                (user)       what he has won and not spent
//   GET  /v1/history[/{earlier}]    (user)       his notifications, page by page: HistoryView
//   GET  /v1/sales                               whether staff or a restore have stopped them
//   GET  /v1/payouts/{id}           (user)       whether the money has arrived
//   GET  /v1/purchases/{id}/confirmation (user)  where he has to go to pay: ConfirmationView
//   GET  /v1/purchases              (user)       those that are reserved or being paid
//   GET  /v1/standing               (user)       ConductView, with "yes" for the notes of staff
//   *    /v1/staff/...              (user)       the back office (payments/desk.h)
//   POST /v1/payment-events                      a payment provider tells what has happened
//   POST /v1/bank-events                         the bank tells what it could not answer
//   PUT  /v1/sessions/{id}          (user)       the next version of what the user has in hand
//   GET  /v1/sessions/{id}          (user)       the latest one
//   GET  /healthz                                200 while the server takes requests
//
// (key): the header idempotency-key is required. (user): the header x-user; this
// version trusts it. 503: the ledger was not reached, the outcome is unknown.
//
// Every reply of the ledger carries the header x-watermark: the index of the log that it reflects,
// signed. A GET that carries a watermark is answered by a replica that has applied at least that
// index, so users read their own writes and never see an older state, whichever servers answer.
// With ?level=linear a GET reflects every write acknowledged to anybody before it.
//
// The setting app.carts_off switches carts off, which nobody needs in order to buy.
// The setting app.latency_ms (env::Env::setting) makes every request wait that long, as on a server
// that is not down, but slow.
//
// Decisions:
// - A worker runs in the app server's process. The server writes a payment and the lease of its
//   bank call into one entry of the log, so its worker calls the bank at once.
// - The buyer's answer waits for the bank, up to 1.5 s, without an entry of the log. A replica
//   answers as soon as it has applied the outcome.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "system/lottery/app/screen.h"
#include "system/lottery/app/session_cache.h"
#include "system/lottery/ledger/ledger_client.h"
#include "system/lottery/protocol/watermark.h"
#include "system/rpc/http.h"

namespace lottery {

// The worker in the app server's process. It leases the bank call of a payment in the same entry of
// the log as the payment itself, so the bank is called at once.
struct BankCaller {
  // The command that leases one bank call; null: the worker wants none now.
  std::function<std::optional<Command>()> lease = [] { return std::nullopt; };
  // Takes the ledger's reply to that command, and when it was proposed. Called once for each.
  std::function<void(const env::Result<LedgerReply>&, env::Instant)> take = [](auto&&...) {};
  // The rest is for a payment provider (payments/cashier.h), and empty without one.
  std::function<env::awaitable<bool>(env::Instant deadline)> is_ready = {};
  rpc::HttpHandler hear = {};
  std::function<void(std::string purchase)> begin_checkout = {};
};

struct AppOptions {
  std::string watermark_secret;  // the same for all app servers
  LedgerMembers ledger;
  BankCaller bank_caller = {};
  rpc::HttpHandler desk = {};  // answers as Desk::answer(); may be empty
  Screen screen = {};          // may be empty
};

class App {
 public:
  // Listens. The returned object is the process's root, or a part of it.
  static std::shared_ptr<App> start(env::Env& env, AppOptions options);

  App(env::Env& env, AppOptions options);

  // Answers the requests that it has accepted, and accepts no more.
  env::awaitable<void> drain(env::Instant deadline);
  // Requests that were accepted and not answered. For after drain().
  std::int64_t unanswered() const { return static_cast<std::int64_t>(server_->busy()); }

 private:
  env::awaitable<rpc::HttpResponse> handle(rpc::HttpRequest request);
  env::awaitable<rpc::HttpResponse> answer(rpc::HttpRequest request);
  static rpc::HttpResponse asset(const std::string& path);
  // REQUIRES: users post a command to the request's path.
  env::awaitable<rpc::HttpResponse> order(rpc::HttpRequest request);
  env::awaitable<rpc::HttpResponse> pay(Pay payment, env::Instant deadline);
  env::awaitable<rpc::HttpResponse> pay_out(Withdraw payout, env::Instant deadline);
  env::awaitable<rpc::HttpResponse> note_bank_event(rpc::HttpRequest request);
  env::awaitable<rpc::HttpResponse> confirmation(rpc::HttpRequest request, std::string purchase);
  static rpc::HttpResponse bad_request();
  std::optional<Freshness> freshness_of(const rpc::HttpRequest& request) const;
  rpc::HttpResponse from_ledger(env::Result<LedgerReply> reply) const;
  env::awaitable<rpc::HttpResponse> read(rpc::HttpRequest request, std::string kind,
                                         std::string id);
  env::awaitable<rpc::HttpResponse> session(rpc::HttpRequest request, std::string id);
  env::awaitable<rpc::HttpResponse> put_session(rpc::HttpRequest request, std::string id);
  // Proposes a command that may make the bank move money.
  env::awaitable<env::Result<LedgerReply>> propose_payment(Command command, env::Instant deadline);
  // Waits a moment for the outcome of a payment that the bank has yet to decide.
  env::awaitable<env::Result<LedgerReply>> outcome(std::string user, std::string key,
                                                   LedgerReply open, env::Instant until);

  env::Env& env_;
  LedgerClient ledger_;
  const WatermarkSigner watermarks_;
  SessionCache sessions_;
  const BankCaller bank_caller_;
  const rpc::HttpHandler desk_;
  rpc::ServerPtr server_;
};

}  // namespace lottery
