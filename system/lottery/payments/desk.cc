#include "system/lottery/payments/desk.h"

#include <charconv>
#include <iterator>
#include <utility>

namespace lottery {
namespace {

rpc::HttpResponse desk_error(int status, const char* word, std::string detail) {
  return rpc::json_response(status, rpc::encode(ErrorView{word, std::move(detail)}));
}

rpc::HttpResponse passed_on(const env::Result<LedgerReply>& reply) {
  return reply ? rpc::json_response(reply->status, reply->body)
               : desk_error(503, "unavailable", "The ledger has not answered. Please try again.");
}

}  // namespace

Desk::Desk(env::Env& env, const LedgerMembers& ledger, PaymentProvider* provider)
    : ledger_(env, ledger),
      provider_(provider),
      server_(rpc::serve_http(env, kDeskPort, [this](rpc::HttpRequest request) {
        return handle(std::move(request));
      })) {}

env::awaitable<void> Desk::drain(env::Instant deadline) { co_await server_->drain(deadline); }

env::awaitable<rpc::HttpResponse> Desk::handle(rpc::HttpRequest request) {
  constexpr std::string_view kMoney = "/money/";
  const std::string asked = request.method + " " + request.target;
  if (constexpr std::string_view kMatters = "GET /matters?skip="; asked.starts_with(kMatters)) {
    std::int64_t skip = 0;
    std::from_chars(asked.data() + kMatters.size(), asked.data() + asked.size(), skip);
    co_return passed_on(co_await ledger_.matters(skip));
  }
  if (request.method == "GET" && request.target.starts_with(kMoney)) {
    std::string reference = request.target.substr(kMoney.size());
    co_return co_await trail_of(std::move(reference));
  }
  Command command;
  try {
    if (asked == "POST /refund") {
      command = rpc::decode<RefundPurchase>(request.body);
    } else if (asked == "POST /decide") {
      command = rpc::decode<DecideDispute>(request.body);
    } else if (asked == "POST /return") {
      command = rpc::decode<ReturnPayout>(request.body);
    } else {
      co_return desk_error(404, "no_such_route", "There is nothing at this path for this method.");
    }
  } catch (const rpc::CodecError& error) {
    co_return desk_error(400, "bad_request", error.what());
  }
  if (auto* payout = std::get_if<ReturnPayout>(&command)) {
    co_return co_await return_payout(std::move(*payout));
  }
  const env::Result<LedgerReply> reply = co_await ledger_.propose(std::move(command));
  co_return passed_on(reply);
}

env::awaitable<rpc::HttpResponse> Desk::trail_of(std::string reference) {
  const env::Result<LedgerReply> reply = co_await ledger_.money(std::move(reference));
  if (!reply || reply->status != 200) {
    co_return passed_on(reply);
  }
  Trail trail{rpc::decode_known<MoneyView>(reply->body), {}};
  for (std::size_t i = 0; provider_ != nullptr && i < trail.money.payments.size(); ++i) {
    PaymentView payment = trail.money.payments[i];
    std::vector<std::string> lines = co_await provider_->trail(std::move(payment));
    std::ranges::move(lines, std::back_inserter(trail.at_provider));
  }
  co_return rpc::json_response(200, rpc::encode(trail));
}

// The provider is asked after the last moment at which the payout could be sent, not before it.
env::awaitable<rpc::HttpResponse> Desk::return_payout(ReturnPayout command) {
  std::string reference = command.payout;
  const env::Result<LedgerReply> known = co_await ledger_.money(std::move(reference));
  if (!known || known->status != 200) {
    co_return passed_on(known);
  }
  MoneyView view = rpc::decode_known<MoneyView>(known->body);
  if (view.state != "PAYING" || view.payments.empty() || view.payments.front().is_wanted ||
      provider_ == nullptr) {
    co_return desk_error(409, "not_in_doubt", "This is no payout that is in doubt.");
  }
  const Standing standing = co_await provider_->look(std::move(view.payments.front()));
  if (standing.is == Standing::Is::unknown) {
    co_return desk_error(503, "unavailable", "The provider has not answered. Please try again.");
  }
  if (standing.is != Standing::Is::absent) {
    co_return desk_error(409, "paid", "The provider has made this payout: " + standing.object);
  }
  Command returning = std::move(command);
  const env::Result<LedgerReply> reply = co_await ledger_.propose(std::move(returning));
  co_return passed_on(reply);
}

}  // namespace lottery
