// The routes that move tickets and money: each becomes a command for the ledger.
#include <algorithm>
#include <boost/asio/error.hpp>
#include <utility>

#include "system/lottery/app/app.h"
#include "system/lottery/protocol/bank_facts.h"
#include "system/lottery/protocol/routes.h"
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

env::awaitable<rpc::HttpResponse> App::order(rpc::HttpRequest request) {
  std::string user = request.header(kUserHeader);
  Command command;
  try {
    command =
        user_command_at(request.target, request.body, user, request.header(kKeyHeader)).value();
  } catch (const rpc::CodecError&) {
    co_return bad_request();
  }
  if (auto* const payment = std::get_if<Pay>(&command)) {
    co_return co_await pay(std::move(*payment), request.deadline);
  }
  if (auto* const payout = std::get_if<Withdraw>(&command)) {
    co_return co_await pay_out(std::move(*payout), request.deadline);
  }
  env::awaitable<env::Result<LedgerReply>> proposing =
      std::holds_alternative<TakeBreak>(command)
          ? ledger_.restrain(std::move(command), std::move(user), request.deadline)
          : ledger_.propose(std::move(command), request.deadline);
  env::Result<LedgerReply> reply = co_await std::move(proposing);
  co_return from_ledger(std::move(reply));
}

env::awaitable<rpc::HttpResponse> App::pay(Pay payment, env::Instant deadline) {
  const bool goes_to_provider = bank_caller_.hear && payment.card == kAtProvider;
  Command command = payment;
  env::Result<LedgerReply> reply = co_await propose_payment(std::move(command), deadline);
  if (reply && reply->status == kPaymentIsOpen && bank_caller_.begin_checkout) {
    bank_caller_.begin_checkout(std::move(payment.purchase));
  }
  if (reply && reply->status == kPaymentIsOpen && !goes_to_provider) {
    reply = co_await outcome(payment.user, payment.key, std::move(*reply), deadline);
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

// Does not wait for the bank: the user sees at once that the money has left his balance.
env::awaitable<rpc::HttpResponse> App::pay_out(Withdraw payout, env::Instant deadline) {
  // The ledger refuses an empty account, but not one of spaces.
  if (!payout.account.empty() && payout.account.find_first_not_of(" \t\r\n") == std::string::npos) {
    co_return bad_request();
  }
  Command command = std::move(payout);
  co_return from_ledger(co_await propose_payment(std::move(command), deadline));
}

}  // namespace lottery
