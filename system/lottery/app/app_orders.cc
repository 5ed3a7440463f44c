// The routes that move tickets and money: each becomes a command for the ledger.
#include <algorithm>
#include <boost/asio/error.hpp>
#include <utility>

#include "system/lottery/app/app.h"
#include "system/lottery/protocol/bank_facts.h"
#include "system/probe/probe.h"
#include "system/rpc/codec.h"

namespace lottery {
namespace {

constexpr env::Duration kOutcomeWait = std::chrono::milliseconds(1500);
// Reading an open outcome is a long poll. One starts only if this much is left until the caller's
// deadline, so that the 202 arrives in time.
constexpr env::Duration kOutcomeRead = std::chrono::seconds(1);
constexpr int kPaymentIsOpen = 202;  // the status of a payment that the bank has yet to decide

}  // namespace

env::awaitable<rpc::HttpResponse> App::hold(rpc::HttpRequest request) {
  const auto decoded = rpc::try_decode<HoldRequest>(request.body);
  if (!decoded) {
    co_return bad_request();
  }
  const HoldRequest& body = *decoded;
  Command command =
      Hold{request.header(kUserHeader), request.header(kKeyHeader), body.draw, body.sku, body.count,
           body.seen_available,         body.seen_version};
  env::Result<LedgerReply> reply = co_await ledger_.propose(std::move(command), request.deadline);
  co_return from_ledger(std::move(reply));
}

env::awaitable<rpc::HttpResponse> App::pay(rpc::HttpRequest request, std::string purchase) {
  auto body = rpc::try_decode<PayRequest>(request.body);
  if (!body) {
    co_return bad_request();
  }
  const std::string user = request.header(kUserHeader);
  const std::string key = request.header(kKeyHeader);
  const bool goes_to_provider = bank_caller_.hear && body->card == kAtProvider;
  Command command = Pay{user, key, purchase, std::move(body->card)};
  env::Result<LedgerReply> reply = co_await propose_payment(std::move(command), request.deadline);
  if (reply && reply->status == kPaymentIsOpen && bank_caller_.begin_checkout) {
    bank_caller_.begin_checkout(std::move(purchase));
  }
  if (reply && reply->status == kPaymentIsOpen && !goes_to_provider) {
    reply = co_await outcome(user, key, std::move(*reply), request.deadline);
  }
  co_return from_ledger(std::move(reply));
}

env::awaitable<env::Result<LedgerReply>> App::propose_payment(Command command,
                                                              env::Instant deadline) {
  if (bank_caller_.is_ready) {
    const env::Instant until = std::min(deadline, env_.now() + kOutcomeWait);
    const bool is_ready = co_await bank_caller_.is_ready(until);
    if (!is_ready) {
      co_return env::error_code(env::asio::error::try_again);
    }
  }
  Proposals commands;
  commands.push_back(std::move(command));
  if (std::optional<Command> lease = bank_caller_.lease()) {
    commands.push_back(std::move(*lease));
  }
  const env::Instant asked = env_.now();
  std::vector<env::Result<LedgerReply>> replies =
      co_await ledger_.propose(std::move(commands), deadline);
  if (replies.size() > 1) {
    bank_caller_.take(replies.back(), asked);
  }
  co_return std::move(replies.front());
}

env::awaitable<env::Result<LedgerReply>> App::outcome(std::string user, std::string key,
                                                      LedgerReply open, env::Instant until) {
  const env::Instant deadline = std::min(until - kOutcomeRead, env_.now() + kOutcomeWait);
  while (open.status == kPaymentIsOpen && env_.now() < deadline) {
    Freshness freshness{std::string(kSession), open.index};
    env::Result<LedgerReply> seen = co_await ledger_.outcome(user, key, std::move(freshness));
    if (!seen) {
      break;
    }
    open = std::move(*seen);
  }
  probe::hit_if<"app.payment_still_open_when_answered">(open.status == kPaymentIsOpen);
  co_return open;
}

env::awaitable<rpc::HttpResponse> App::confirmation(rpc::HttpRequest request,
                                                    std::string purchase) {
  std::optional<Freshness> freshness = freshness_of(request);
  if (!freshness) {
    co_return bad_request();
  }
  std::string user = request.header(kUserHeader);
  env::Result<LedgerReply> reply =
      co_await ledger_.confirmation(std::move(user), std::move(purchase), std::move(*freshness));
  co_return from_ledger(std::move(reply));
}

env::awaitable<rpc::HttpResponse> App::cancel(rpc::HttpRequest request, std::string purchase) {
  Command command =
      Cancel{request.header(kUserHeader), request.header(kKeyHeader), std::move(purchase)};
  env::Result<LedgerReply> reply = co_await ledger_.propose(std::move(command), request.deadline);
  co_return from_ledger(std::move(reply));
}

// What the bank says is a fact about its key, however often and in whatever order it comes.
env::awaitable<rpc::HttpResponse> App::note_bank_event(rpc::HttpRequest request) {
  const auto event = rpc::try_decode_known<BankEvent>(request.body);
  if (!event) {
    co_return bad_request();
  }
  Command fact = fact_of(*event);
  probe::hit<"app.bank_told_later">();
  env::Result<LedgerReply> reply = co_await ledger_.propose(std::move(fact), request.deadline);
  co_return from_ledger(std::move(reply));
}

env::awaitable<rpc::HttpResponse> App::spend(rpc::HttpRequest request, std::string purchase) {
  Command command =
      Spend{request.header(kUserHeader), request.header(kKeyHeader), std::move(purchase)};
  env::Result<LedgerReply> reply = co_await ledger_.propose(std::move(command), request.deadline);
  co_return from_ledger(std::move(reply));
}

env::awaitable<rpc::HttpResponse> App::restrain(rpc::HttpRequest request) {
  const std::string user = request.header(kUserHeader);
  const std::string key = request.header(kKeyHeader);
  Command command;
  try {
    if (request.target == "/v1/breaks") {
      command = TakeBreak{user, key, rpc::decode<BreakRequest>(request.body).days};
    } else {
      const auto body = rpc::decode<LimitRequest>(request.body);
      command = SetLimit{user, key, body.kind, body.days, body.amount};
    }
  } catch (const rpc::CodecError&) {
    co_return bad_request();
  }
  env::awaitable<env::Result<LedgerReply>> proposing =
      std::holds_alternative<TakeBreak>(command) ? ledger_.restrain(command, user, request.deadline)
                                                 : ledger_.propose(command, request.deadline);
  env::Result<LedgerReply> reply = co_await std::move(proposing);
  co_return from_ledger(std::move(reply));
}

// Does not wait for the bank: the user sees at once that the money has left his balance.
env::awaitable<rpc::HttpResponse> App::pay_out(rpc::HttpRequest request) {
  auto body = rpc::try_decode<WithdrawalRequest>(request.body);
  // The ledger refuses an empty account, but not one of spaces.
  if (!body ||
      (!body->account.empty() && body->account.find_first_not_of(" \t\r\n") == std::string::npos)) {
    co_return bad_request();
  }
  Command command = Withdraw{request.header(kUserHeader), request.header(kKeyHeader), body->amount,
                             std::move(body->account)};
  co_return from_ledger(co_await propose_payment(std::move(command), request.deadline));
}

}  // namespace lottery
