#include "system/lottery/payments/stripe.h"

#include <algorithm>
#include <charconv>

#include "system/env/async.h"
#include "system/lottery/protocol/events.h"
#include "system/lottery/protocol/protocol.h"
#include "system/lottery/web/forms.h"
#include "system/probe/probe.h"
#include "system/rpc/http_text.h"
#include "system/rpc/parse.h"

namespace lottery {
namespace {

constexpr env::Duration kProviderTimeout = std::chrono::seconds(8);
static_assert(kProviderTimeout < std::chrono::microseconds(kLookAgainLeast_us));
constexpr const char* kApiVersion = "2026-02-25.clover";
constexpr env::Duration kHealthIsFresh = std::chrono::seconds(5);
constexpr int kRateLimited = 429;
constexpr int kCheckoutTries = 5;
// In one call. A lease uses up at most one, and in the day for which keys last there are some 200.
constexpr int kRefundKeysMax = 1000;
constexpr std::uint64_t kCheckoutPause_ms = 150;  // at most, after the first try; then doubled

std::string parameter(std::string_view name, std::string_view value) {
  return std::string(name) + "=" + encoded(value) + "&";
}

bool is_session(const PaymentView& payment) { return payment.object.starts_with("cs_"); }

std::string path_of_charge(const PaymentView& payment) {
  return (is_session(payment) ? "/v1/checkout/sessions/" : "/v1/payment_intents/") + payment.object;
}

}  // namespace

Stripe::Stripe(env::Env& env, PaymentOptions options)
    : env_(env),
      options_(std::move(options)),
      signature_(options_.event_secret.empty() ? "none" : options_.event_secret),
      provider_(env, traffic::equals({options_.provider})) {}

const rpc::Json& Stripe::member(const rpc::Json& object, std::string_view path) {
  static const rpc::Json nothing;
  const std::size_t dot = path.find('.');
  const auto found = object.find(std::string(path.substr(0, dot)));
  return found == object.end() ? nothing
         : dot == path.npos    ? *found
                               : member(*found, path.substr(dot + 1));
}

std::string Stripe::text(const rpc::Json& object, std::string_view path) {
  const rpc::Json& value = member(object, path);
  return value.is_string() ? value.get<std::string>() : std::string();
}

std::int64_t Stripe::number(const rpc::Json& object, std::string_view path) {
  const rpc::Json& value = member(object, path);
  return value.is_number_integer() ? value.get<std::int64_t>() : 0;
}

bool Stripe::Said::is_refusal() const {
  return status == 400 && text(body, "error.type") == "invalid_request_error" &&
         text(body, "error.code") != "rate_limit";
}

bool Stripe::Said::is_list() const { return status == 200 && member(body, "data").is_array(); }

const rpc::Json& Stripe::Said::rows() const {
  static const rpc::Json none = rpc::Json::array();
  return is_list() ? member(body, "data") : none;
}

Standing Stripe::standing_of(const rpc::Json& object) {
  using enum Standing::Is;
  const std::string kind = text(object, "object");
  const std::string status = text(object, "status");
  Standing standing{unknown, text(object, "id")};
  if (kind == "transfer") {
    standing.is = succeeded;
  } else if (kind == "refund") {
    standing.movement = text(object, "balance_transaction");
    standing.is = status == "succeeded"                        ? succeeded
                  : status == "failed" || status == "canceled" ? failed
                                                               : processing;
  } else if (kind == "payment_intent") {
    standing.intent = standing.object;
    standing.url = text(object, "next_action.redirect_to_url.url");
    standing.is = status == "succeeded"                            ? succeeded
                  : status == "canceled"                           ? failed
                  : status == "requires_action"                    ? waiting
                  : !status.starts_with("requires_")               ? processing
                  : member(object, "last_payment_error").is_null() ? unconfirmed
                                                                   : declined;
  } else if (kind == "checkout.session") {
    const std::string of_intent = text(object, "payment_intent.status");
    standing.intent = text(object, "payment_intent") + text(object, "payment_intent.id");
    standing.url = status == "open" ? text(object, "url") : "";
    standing.is =
        status == "open"                           ? waiting
        : text(object, "payment_status") == "paid" ? succeeded
        : status == "expired" || of_intent == "requires_payment_method" || of_intent == "canceled"
            ? failed
            : processing;
  }
  return standing;
}

env::awaitable<Stripe::Said> Stripe::get(std::string target) {
  return send({"GET", std::move(target), {}, {}});
}

env::awaitable<Stripe::Said> Stripe::post(std::string path, std::string form, std::string key) {
  return send({"POST",
               std::move(path),
               {{"content-type", "application/x-www-form-urlencoded"},
                {std::string(kKeyHeader), std::move(key)}},
               std::move(form)});
}

env::awaitable<Stripe::Said> Stripe::send(rpc::HttpRequest request) {
  request.headers.emplace("authorization", "Bearer " + options_.api_key);
  request.headers.emplace("stripe-version", kApiVersion);
  const std::string asked =
      request.method + " " + request.target.substr(0, request.target.find('?'));
  const env::Result<rpc::HttpResponse> response = co_await exchange(std::move(request));
  Said said;
  if (response) {
    said.status = response->status;
    said.body = rpc::try_parse(response->body);
    said.is_repeated = response->header("idempotent-replayed") == "true";
    said.date_s = rpc::unix_s_of_http_date(response->header("date"));
  }
  judge(asked, said, response ? env::error_code() : response.error());
  co_return said;
}

env::awaitable<env::Result<rpc::HttpResponse>> Stripe::exchange(rpc::HttpRequest request) {
  traffic::HttpCaller::Outcome outcome =
      co_await provider_.ask(0, std::move(request), env_.now() + kProviderTimeout);
  co_return std::move(outcome.response);
}

void Stripe::judge(const std::string& asked, const Said& said, const env::error_code& error) {
  const bool ends = asked.ends_with("/cancel") || asked.ends_with("/expire");
  // That a card or a cancellation is refused is no trouble: it is how the provider answers.
  const bool lasts = said.status == 401 || said.status == 403 || said.status == 404 ||
                     (said.is_refusal() && !ends && !asked.ends_with("/confirm"));
  // The message of a 401 has a part of the key.
  const std::string why =
      asked + ": " +
      (said.status == 0     ? error.message()
       : said.status == 401 ? "it does not accept the key"
                            : std::to_string(said.status) + " " + text(said.body, "error.message"));
  if (lasts || said.status == 0) {
    complain(why, is_quiet_until_);
  }
  const bool is_down = said.status == 0 || said.status >= 500;
  is_well_ = !is_down && said.status != 401 && (said.status != 403 || asked.starts_with("POST"));
  is_well_until_ = env_.now() + kHealthIsFresh;
  if (!ends &&
      (asked.starts_with("POST /v1/payment_intents") || asked.starts_with("POST /v1/checkout"))) {
    lasts || is_down || said.status == kRateLimited ? charges_.failed(why, lasts, env_.now())
                                                    : charges_.succeeded();
  }
}

void Stripe::complain(const std::string& what, env::Instant& quiet_until) {
  if (env_.now() >= quiet_until) {
    quiet_until = env_.now() + std::chrono::minutes(1);
    env_.emit(ProviderTrouble{what});
  }
}

// A connection shows that it is there, and the reads of the list show that the key is good.
env::awaitable<bool> Stripe::answers() {
  if (!is_well_ && env_.now() >= may_probe_at_) {
    may_probe_at_ = env_.now() + kHealthIsFresh / 2;
    std::string target = "/v1/payment_intents?limit=1";
    co_await get(std::move(target));
  } else if (is_well_ && env_.now() >= is_well_until_) {
    env::Endpoint provider = options_.provider;
    const env::Result<env::Stream> stream =
        co_await env_.connect(std::move(provider), kHealthIsFresh / 2);
    is_well_ = stream.has_value();
    is_well_until_ = env_.now() + kHealthIsFresh;
  }
  co_return is_well_;
}

std::string Stripe::name_of(const PaymentView& payment) const {
  return options_.lottery + "-" + payment.payment + "-" + std::to_string(payment.since_us);
}

// A key of its own for each time, because the provider would repeat a 500 under the same one.
std::string Stripe::key_for(const PaymentView& payment, std::string_view step) const {
  return name_of(payment) + "-" + std::string(step) + "-" + std::to_string(payment.sends);
}

std::string Stripe::metadata_for(const PaymentView& payment, const std::string& name) const {
  return parameter(name + "[lottery]", options_.lottery) +
         parameter(name + "[key]", payment.payment) +
         parameter(name + "[since]", std::to_string(payment.since_us)) +
         parameter(name + "[reference]", payment.reference);
}

std::string Stripe::page_for(const PaymentView& payment) const {
  return options_.website + "/purchases/" + payment.reference;
}

Stripe::Owner Stripe::owner_of(const rpc::Json& object) const {
  Owner owner;
  if (text(object, "metadata.lottery") == options_.lottery) {
    const std::string since = text(object, "metadata.since");
    std::from_chars(since.data(), since.data() + since.size(), owner.since_us);
    owner.payment = text(object, "metadata.key");
  }
  return owner;
}

env::awaitable<Standing> Stripe::make(PaymentView payment) {
  if (payment.kind == "refund") {
    co_return co_await refund(std::move(payment), 0);
  }
  if (payment.kind == "payout") {
    co_return co_await transfer(std::move(payment));
  }
  const std::string amount = std::to_string(payment.amount);
  std::string path = "/v1/payment_intents";
  std::string form = metadata_for(payment, "metadata");
  if (payment.card == kAtProvider) {
    const std::string price = "line_items[0][price_data]";
    path = "/v1/checkout/sessions";
    form += metadata_for(payment, "payment_intent_data[metadata]") + parameter("mode", "payment") +
            parameter("success_url", page_for(payment)) +
            parameter("cancel_url", page_for(payment)) + parameter("line_items[0][quantity]", "1") +
            parameter(price + "[unit_amount]", amount) +
            parameter(price + "[currency]", options_.currency) +
            parameter(price + "[product_data][name]", "Lottery, purchase " + payment.reference);
  } else {
    form += parameter("amount", amount) + parameter("currency", options_.currency);
  }
  const std::string key = key_for(payment, "make");
  Said said = co_await post(path, form, key);
  // A buyer waits for this, and the ledger would hand it out again only after ten seconds.
  for (int tries = 1; said.status == kRateLimited && tries < kCheckoutTries; ++tries) {
    probe::hit<"stripe.checkout_tried_again">();
    const std::chrono::milliseconds pause(env_.random("stripe.pause") %
                                          (kCheckoutPause_ms << (tries - 1)));
    co_await env::sleep_for(env_, pause);
    said = co_await post(path, form, key);
  }
  co_return said.is_refusal() ? Standing{Standing::Is::failed} : standing_of(said.body);
}

env::awaitable<Standing> Stripe::look(PaymentView payment) {
  if (payment.kind == "charge") {
    std::string target =
        path_of_charge(payment) + (is_session(payment) ? "?expand[]=payment_intent" : "");
    const Said said = co_await get(std::move(target));
    // Another account, such as that of a stand-in that has begun anew, may have the same id.
    const Owner owner = owner_of(said.body);
    co_return owner.payment == payment.payment&& owner.since_us == payment.since_us
        ? standing_of(said.body)
        : Standing();
  }
  std::string target = payment.kind == "refund"
                           ? "/v1/refunds?limit=100&" + parameter("payment_intent", payment.intent)
                           : "/v1/transfers?" + parameter("transfer_group", name_of(payment));
  const Said said = co_await get(std::move(target));
  Standing standing{said.is_list() ? Standing::Is::absent : Standing::Is::unknown};
  standing.as_of_s = said.date_s;
  std::int64_t parts = 0;
  for (const rpc::Json& object : said.rows()) {  // the oldest comes last
    const Standing found = standing_of(object, payment.amount);
    // A whole refund that somebody has made by hand stands for ours, unless it has failed.
    const bool is_as_good =
        number(object, "amount") == payment.amount && found.is != Standing::Is::failed;
    if (payment.object.empty() ? owner_of(object).payment == payment.payment || is_as_good
                               : found.object == payment.object) {
      standing = standing.is == Standing::Is::absent || found.is != Standing::Is::failed ? found
                                                                                         : standing;
    } else if (standing_of(object).is != Standing::Is::failed) {
      parts += number(object, "amount");
    }
  }
  standing.refunded_in_parts = parts;
  co_return standing;
}

// An error about an intent comes with the intent as it is.
env::awaitable<Standing> Stripe::confirm(PaymentView payment) {
  std::string form = parameter("return_url", page_for(payment)) +
                     (payment.card.starts_with("tok_")
                          ? parameter("payment_method_data[type]", "card") +
                                parameter("payment_method_data[card][token]", payment.card)
                          : parameter("payment_method", payment.card));
  std::string path = path_of_charge(payment) + "/confirm";
  std::string key = key_for(payment, "confirm");
  const Said said = co_await post(std::move(path), std::move(form), std::move(key));
  Standing standing =
      standing_of(said.status == 200 ? said.body : member(said.body, "error.payment_intent"));
  const bool is_open =
      standing.is == Standing::Is::unknown || standing.is == Standing::Is::unconfirmed;
  if (is_open && (said.status == 402 || said.is_refusal())) {
    standing = {Standing::Is::declined, payment.object};
  }
  co_return standing;
}

env::awaitable<Standing> Stripe::cancel(PaymentView payment) {
  std::string path = path_of_charge(payment) + (is_session(payment) ? "/expire" : "/cancel");
  std::string key = key_for(payment, "cancel");
  const Said said = co_await post(std::move(path), std::string(), std::move(key));
  if (said.is_refusal()) {  // it has an outcome already, or is processing
    co_return co_await look(std::move(payment));
  }
  co_return standing_of(said.body);
}

// The provider refunds a charge again once a refund has failed, and by then the buyer has the money
// on their balance. So a request that is late must meet the key of the refund that was made: all
// cashiers take the same keys, and the next one only when the provider repeats an error for this
// one and has made nothing under it.
env::awaitable<Standing> Stripe::refund(PaymentView payment, std::int32_t spent_keys) {
  std::optional<Standing> standing;
  for (int tries = 0; !standing && tries < kRefundKeysMax; ++tries) {
    standing = co_await refund_under(spent_keys + 1, payment);
    spent_keys += standing ? 0 : 1;
  }
  Standing last = std::move(standing).value_or(Standing());
  last.spent_keys = spent_keys;
  co_return last;
}

env::awaitable<std::optional<Standing>> Stripe::refund_under(std::int32_t turn,
                                                             PaymentView payment) {
  std::string path = "/v1/refunds";
  std::string form =
      parameter("payment_intent", payment.intent) + metadata_for(payment, "metadata");
  std::string key = name_of(payment) + "-make-" + std::to_string(turn);
  const Said said = co_await post(std::move(path), std::move(form), std::move(key));
  const std::string code = text(said.body, "error.code");
  if (code == "charge_disputed" || code == "refund_disputed_payment") {
    const std::optional<Standing> standing = co_await refund_in_dispute(payment);
    if (standing || !said.is_repeated) {
      co_return standing.value_or(Standing{Standing::Is::absent});
    }
  } else if (said.status == 200 || !said.is_repeated) {
    co_return said.is_refusal() ? Standing{Standing::Is::absent}
                                : standing_of(said.body, payment.amount);
  } else if (!said.is_refusal()) {
    Standing found = co_await look(payment);
    if (found.is != Standing::Is::absent) {
      co_return found;
    }
  }
  co_return std::nullopt;
}

// While a dispute is open, the refund waits: the lottery may win it, and then owes the money.
env::awaitable<std::optional<Standing>> Stripe::refund_in_dispute(PaymentView payment) {
  probe::hit<"stripe.refund_waits_for_a_dispute">();
  std::string target = "/v1/disputes?" + parameter("payment_intent", payment.intent);
  const Said disputes = co_await get(std::move(target));
  const rpc::Json& all = disputes.rows();
  const auto is_any = [&](std::string_view state) {
    return std::any_of(all.begin(), all.end(), [&](const rpc::Json& each) {
      return state_of_dispute(text(each, "status")) == state;
    });
  };
  const bool is_lost = is_any("lost");
  Standing standing{Standing::Is::absent};
  if (is_lost) {  // no refund can be made any more, so the list is final
    standing = co_await look(std::move(payment));
    standing.is = standing.is == Standing::Is::absent ? Standing::Is::disputed : standing.is;
  } else if (is_any("won") && !is_any("open")) {
    co_return std::nullopt;
  }
  co_return standing;
}

// Nothing but its key keeps a transfer from being made twice, so that stays the same after a 500.
env::awaitable<Standing> Stripe::transfer(PaymentView payment) {
  std::string path = "/v1/transfers";
  std::string form =
      parameter("amount", std::to_string(payment.amount)) +
      parameter("currency", options_.currency) + parameter("destination", payment.card) +
      parameter("transfer_group", name_of(payment)) + metadata_for(payment, "metadata") +
      (payment.user.empty() ? "" : parameter("metadata[user]", payment.user));
  std::string key = name_of(payment);
  const Said said = co_await post(std::move(path), std::move(form), std::move(key));
  Standing standing = said.is_refusal() ? Standing{Standing::Is::failed} : standing_of(said.body);
  standing.is_unfunded = text(said.body, "error.code") == "balance_insufficient";
  co_return standing;
}

}  // namespace lottery
