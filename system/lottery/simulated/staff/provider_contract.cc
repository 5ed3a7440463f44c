#include "system/lottery/simulated/staff/provider_contract.h"

#include <algorithm>
#include <array>
#include <utility>

#include "system/env/async.h"
#include "system/lottery/payments/stripe.h"
#include "system/lottery/protocol/contract_events.h"
#include "system/lottery/protocol/restore_events.h"
#include "system/lottery/simulated/staff/lost_payments.h"
#include "system/probe/probe.h"
#include "system/rpc/parse.h"

namespace lottery {
namespace {

constexpr env::Duration kContractLasts = std::chrono::seconds(40);
constexpr env::Duration kCasesBeginWithin = std::chrono::seconds(5);
constexpr env::Duration kBetweenCalls = std::chrono::seconds(1);
constexpr env::Duration kBetweenRefunds = std::chrono::seconds(6);  // one may fail meanwhile
constexpr env::Duration kListsBeginAfter = std::chrono::seconds(25);
constexpr int kCallsOfACase = 6;
constexpr int kRefundCases = 9;
constexpr int kCheckoutCases = 9;
constexpr int kOtherCases = 3;  // of charges, and of payouts

std::string name_of_standing(Standing::Is is) {
  constexpr std::array kNames{"unknown",    "absent",    "unconfirmed", "waiting", "declined",
                              "processing", "succeeded", "failed",      "disputed"};
  return kNames.at(static_cast<std::size_t>(is));
}

ContractCallEnded report_of(const char* call, const PaymentView& payment,
                            const Standing& standing) {
  return {.call = call,
          .kind = payment.kind,
          .key = payment.payment,
          .since_us = payment.since_us,
          .reference = payment.reference,
          .amount = payment.amount,
          .stored_object = payment.object,
          .standing = name_of_standing(standing.is),
          .object = standing.object};
}

}  // namespace

// The real client. It notes how the provider has answered since begin_call().
class ProviderContract::Client final : public Stripe {
 public:
  Client(env::Env& env, const PaymentOptions& options)
      : Stripe(env, options), api_key_(options.api_key) {}

  void begin_call() {
    is_answered_ = true;
    is_refused_ = false;
    has_seen_intent_ = false;
  }
  bool is_answered() const { return is_answered_; }
  bool is_refused() const { return is_refused_; }
  bool has_seen_intent() const { return has_seen_intent_; }

  // The body of a 200; else null.
  env::awaitable<rpc::Json> send_by_hand(rpc::HttpRequest request) {
    request.headers.emplace("authorization", "Bearer " + api_key_);
    request.headers.emplace("content-type", "application/x-www-form-urlencoded");
    const env::Result<rpc::HttpResponse> response = co_await exchange(std::move(request));
    co_return response && response->status == 200 ? rpc::try_parse(response->body) : rpc::Json();
  }

 protected:
  env::awaitable<env::Result<rpc::HttpResponse>> exchange(rpc::HttpRequest request) override {
    env::Result<rpc::HttpResponse> response = co_await Stripe::exchange(std::move(request));
    const int status = response ? response->status : 0;
    const bool is_final = (status == 400 || status == 402 || status == 404) &&
                          response->body.find("rate_limit") == std::string::npos &&
                          response->body.find("idempotency_error") == std::string::npos;
    is_answered_ = is_answered_ && (status == 200 || is_final);
    is_refused_ = is_refused_ || (is_final && response->header("idempotent-replayed").empty());
    has_seen_intent_ = is_final && response->body.find("client_secret") != std::string::npos;
    co_return response;
  }

 private:
  const std::string api_key_;
  bool is_answered_ = true;
  bool is_refused_ = false;
  bool has_seen_intent_ = false;
};

ProviderContract::ProviderContract(env::Env& env, PaymentOptions options,
                                   env::Duration begins_after)
    : env_(env),
      options_(std::move(options)),
      begins_at_(env.now() + begins_after),
      ends_at_(begins_at_ + kContractLasts),
      work_(env) {
  options_.lottery = "contract-" + options_.lottery;
  for (int i = 0; i < kRefundCases; ++i) {
    work_.spawn(try_charge(true));
  }
  for (int i = 0; i < kOtherCases; ++i) {
    work_.spawn(try_charge(false));
    work_.spawn(try_payout());
  }
  for (int i = 0; i < kCheckoutCases; ++i) {
    work_.spawn(try_checkout());
  }
  work_.spawn(read_forwards(""));
  work_.spawn(read_forwards("txn_of_another_account"));
  work_.spawn(read_backwards());
}

bool ProviderContract::one_in(std::uint64_t count) {
  return env_.random("contract.choice") % count == 0;
}

env::awaitable<void> ProviderContract::pause(env::Duration at_most) {
  const env::Duration part = at_most * static_cast<int>(env_.random("contract.pause") % 100) / 100;
  co_await env::sleep_for(env_, part + std::max(begins_at_ - env_.now(), env::Duration::zero()));
}

PaymentView ProviderContract::announce(const std::string& kind) {
  PaymentView payment = invent_payment(env_, kind);
  const NeighbourPays pays{payment.reference, true};
  env_.emit(pays);
  return payment;
}

env::awaitable<Standing> ProviderContract::call(Client* client, const char* name,
                                                PaymentView payment, std::int32_t spent_keys) {
  const std::string_view what = name;
  const ContractCallBegan began{payment.reference};
  env_.emit(began);
  client->begin_call();
  env::awaitable<Standing> asking = [&] {
    if (what == "make") {
      return payment.kind == "refund" ? client->refund(payment, spent_keys) : client->make(payment);
    }
    if (what == "look") {
      return client->look(payment);
    }
    return what == "confirm" ? client->confirm(payment) : client->cancel(payment);
  }();
  Standing standing = co_await std::move(asking);
  ContractCallEnded ended = report_of(name, payment, standing);
  ended.is_answered = client->is_answered();
  ended.is_refused = client->is_refused();
  ended.has_seen_intent = client->has_seen_intent();
  env_.emit(ended);
  probe::hit<"contract.client_called">();
  co_return standing;
}

env::awaitable<void> ProviderContract::try_charge(bool is_refunded) {
  constexpr std::array kCards{"pm_card_visa", "pm_refundFail", "pm_refundFail",
                              "pm_card_createDispute"};
  co_await pause(kCasesBeginWithin);
  Client client(env_, options_);
  PaymentView charge = announce("charge");
  charge.card = kCards.at(env_.random("contract.card") % kCards.size());
  for (; charge.object.empty() && may_go_on(); ++charge.sends) {
    const Standing made = co_await call(&client, "make", charge);
    charge.object = charge.intent = made.object;
    co_await pause(kBetweenCalls);
  }
  for (int i = 0; i < kCallsOfACase && may_go_on(); ++i, ++charge.sends) {
    PaymentView asked = charge;
    const char* name = "confirm";
    if (!is_refunded && one_in(2)) {  // for another payment, which has the same id on record
      name = "look";
      asked.payment += one_in(2) ? "0" : "";
      asked.since_us += one_in(2) ? 1 : 0;
    } else if (!is_refunded && one_in(2)) {
      name = "cancel";
    }
    const Standing standing = co_await call(&client, name, std::move(asked));
    if (is_refunded && standing.is == Standing::Is::succeeded) {
      if (charge.card == kCards.back()) {  // so that the dispute may come first
        co_await pause(kContractLasts / 2);
      }
      co_await try_refund(&client, std::move(charge));
      co_return;
    }
    co_await pause(kBetweenCalls);
  }
}

env::awaitable<void> ProviderContract::try_refund(Client* client, PaymentView charge) {
  PaymentView refund = std::move(charge);
  refund.kind = "refund";
  refund.payment = "refund-" + refund.reference;
  refund.object.clear();
  std::string known;  // the refund that a call has reported first
  std::int32_t spent_keys = 0;
  while (may_go_on()) {
    co_await pause(kBetweenRefunds);
    if (one_in(6)) {
      const std::int64_t amount = one_in(3) ? refund.amount / 2 : refund.amount;
      co_await refund_by_hand(client, refund, amount);
    } else if (may_go_on()) {
      const std::int32_t told = one_in(2) ? spent_keys : 0;  // a rival knows of none
      const Standing made = co_await call(client, "make", refund, told);
      spent_keys = std::max(spent_keys, made.spent_keys);
      known = known.empty() ? made.object : known;
    }
    PaymentView asked = refund;
    asked.object = one_in(3) ? known : "";
    co_await call(client, "look", std::move(asked));
  }
}

env::awaitable<void> ProviderContract::refund_by_hand(Client* client, PaymentView refund,
                                                      std::int64_t amount) {
  rpc::HttpRequest request{"POST", "/v1/refunds"};
  request.body = "payment_intent=" + refund.intent + "&amount=" + std::to_string(amount) +
                 "&metadata[reference]=" + refund.reference;
  const rpc::Json made = co_await client->send_by_hand(std::move(request));
  probe::hit_if<"contract.refunded_by_hand">(!made.is_null());
}

env::awaitable<void> ProviderContract::try_payout() {
  co_await pause(kCasesBeginWithin);
  Client client(env_, options_);
  PaymentView payout = announce("payout");
  payout.card = "acct_contract";
  for (int i = 0; i < 2 * kCallsOfACase && may_go_on(); ++i) {
    payout.user = one_in(6) ? "" : "somebody";  // during an upgrade, 9323a4c names no user
    const char* const name = one_in(3) ? "look" : "make";
    co_await call(&client, name, payout);
    co_await pause(kBetweenCalls);
  }
}

env::awaitable<void> ProviderContract::try_checkout() {
  co_await pause(kListsBeginAfter);
  Client client(env_, options_);
  PaymentView checkout = announce("charge");
  checkout.card = kAtProvider;
  const Standing made = co_await call(&client, "make", checkout);
  if (made.is == Standing::Is::waiting) {
    const bool are_closed = co_await client.close_pages();
    const Standing closed{are_closed ? Standing::Is::failed : Standing::Is::unknown};
    const ContractCallEnded ended = report_of("close_pages", checkout, closed);
    env_.emit(ended);
  }
}

env::awaitable<std::vector<std::string>> ProviderContract::list_rows(Client* client) {
  co_await pause(kBetweenCalls);
  co_await env::sleep_for(env_, kListsBeginAfter);
  std::vector<std::string> rows;
  for (bool has_more = true; has_more && may_go_on();) {
    rpc::HttpRequest request{"GET", "/v1/balance_transactions?limit=100"};
    request.target += rows.empty() ? "" : "&starting_after=" + rows.back();
    const rpc::Json page = co_await client->send_by_hand(std::move(request));
    if (page.is_object()) {
      for (const rpc::Json& row : page.at("data")) {
        rows.push_back(row.at("id"));
      }
      has_more = page.at("has_more") == true;
    }
    co_await pause(kBetweenCalls / 10);
  }
  co_return rows;
}

// In both directions, a step that fails although the provider has answered it counts as the end.
env::awaitable<void> ProviderContract::read_forwards(std::string cursor) {
  Client client(env_, options_);
  ContractListRead read{.direction = "forwards", .listed = {}, .found = {}};
  read.listed = co_await list_rows(&client);
  while (may_go_on()) {
    ProviderView position;
    position.cursor = read.found.empty() ? cursor : read.found.back();
    client.begin_call();
    const auto rows = co_await client.movements(std::move(position));
    if (rows ? rows->empty() : client.is_answered()) {
      probe::hit<"contract.list_read_forwards">();
      env_.emit(read);
      co_return;
    }
    for (const RecordMovement& row : rows.value_or(std::vector<RecordMovement>())) {
      read.found.push_back(row.movement);
    }
    co_await pause(kBetweenCalls / 10);
  }
}

env::awaitable<void> ProviderContract::read_backwards() {
  constexpr std::int64_t kYear_s = std::int64_t{365} * 86'400;
  Client client(env_, options_);
  ContractListRead read{.direction = "backwards", .listed = {}, .found = {}};
  read.listed = co_await list_rows(&client);
  if (read.listed.empty()) {
    co_return;
  }
  read.found.push_back(read.listed.front());
  for (LookBack step{read.listed.front(), kYear_s}; may_go_on();) {
    client.begin_call();
    const std::optional<LookBack> next = co_await client.look_back(step);
    step = next.value_or(step);
    for (const RecordMovement& row : std::exchange(step.found.rows, {})) {
      read.found.push_back(row.movement);
    }
    if (next ? step.before.empty() : client.is_answered()) {
      probe::hit<"contract.list_read_backwards">();
      env_.emit(read);
      co_return;
    }
    co_await pause(kBetweenCalls / 10);
  }
}

}  // namespace lottery
