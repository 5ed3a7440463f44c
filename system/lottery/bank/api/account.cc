#include "system/lottery/bank/api/account.h"

#include <algorithm>
#include <utility>

#include "system/lottery/bank/api/tracepoints.h"
#include "system/probe/probe.h"

namespace lottery::api {
namespace {

// The id in `path` if it is `begin`, an id and `end`; else empty.
std::string id_between(std::string_view path, std::string_view begin, std::string_view end) {
  const bool fits =
      path.size() > begin.size() + end.size() && path.starts_with(begin) && path.ends_with(end);
  return fits ? std::string(path.substr(begin.size(), path.size() - begin.size() - end.size()))
              : "";
}

}  // namespace

bool has_word(std::string method, std::string_view word) {
  std::ranges::transform(method, method.begin(), [](char c) { return static_cast<char>(c | ' '); });
  return method.find(word) != std::string::npos;
}

std::int64_t chargeable(std::int64_t amount, std::string_view parameter) {
  if (amount < 50 || amount > 99'999'999) {
    throw Invalid(amount < 50 ? "amount_too_small" : "amount_too_large", parameter,
                  "The amount must be from 50 to 99999999, in the smallest unit of the currency.");
  }
  return amount;
}

Answer Account::post(const std::string& path, const Parameters& given, const std::string& key) {
  key_ = key;
  if (path == "/v1/payment_intents") {
    return create_intent(given);
  }
  if (const std::string id = id_between(path, "/v1/payment_intents/", "/confirm"); !id.empty()) {
    return confirm_intent(vault_.get(id, "payment_intent"), given);
  }
  if (const std::string id = id_between(path, "/v1/payment_intents/", "/cancel"); !id.empty()) {
    return cancel_intent(vault_.get(id, "payment_intent"), given);
  }
  if (path == "/v1/checkout/sessions") {
    return create_session(given);
  }
  if (const std::string id = id_between(path, "/v1/checkout/sessions/", "/expire"); !id.empty()) {
    given.allow("");
    return expire(vault_.get(id, "checkout.session"));
  }
  if (path == "/v1/refunds") {
    return create_refund(given);
  }
  if (path == "/v1/transfers") {
    return create_transfer(given);
  }
  throw Invalid("", "", "Unrecognized request URL (POST: " + path + ").", 404);
}

void Account::carry_out(const Task& task) {
  Json object = vault_.find(task.id);
  const std::string status = text_in(object, "status");
  if (task.what == "customer") {
    probe::hit_if<"bank_api.customer_came_too_late">(status == "canceled");
    authenticate(task.id, true);
  } else if (task.what == "debit" && status == "processing") {
    const bool fails = has_word(text_in(object, "payment_method"), "bankaccount")
                           ? has_word(text_in(object, "payment_method"), "insufficient")
                           : luck_.below("payments.debit", 4) == 0;
    fails ? fail(object, "insufficient_funds", "The account has not enough money.")
          : succeed(object);
  } else if (task.what == "expire") {
    expire(std::move(object));
  } else if (task.what == "refund" || task.what == "fail_refund") {
    end_refund(std::move(object), task.what == "fail_refund");
  } else if (task.what == "dispute") {
    open_dispute(std::move(object));
  } else if (task.what == "verdict") {
    close_dispute(std::move(object));
  } else if (task.what == "payout") {
    pay_out();
  }
}

Effects Account::take_effects() {
  key_.clear();
  return std::exchange(effects_, {});
}

void Account::change(Json& object, const char* status, const char* event) {
  object["status"] = status;
  vault_.save(object);
  announce(event, object);
}

std::string Account::book(const char* type, const char* category, const Json& source,
                          std::int64_t amount, std::int64_t fee) {
  const Json& currency = source.at("currency");
  Json fees = Json::array();
  if (fee != 0) {
    fees.push_back({{"amount", fee}, {"currency", currency}, {"type", "stripe_fee"}});
  }
  const Json row = vault_.add("txn", "balance_transaction",
                              {{"amount", amount},
                               {"available_on", vault_.now_s()},
                               {"currency", currency},
                               {"description", nullptr},
                               {"fee", fee},
                               {"fee_details", fees},
                               {"net", amount - fee},
                               {"reporting_category", category},
                               {"source", source.at("id")},
                               {"status", "available"},
                               {"type", type}},
                              "unpaid");
  if (luck_.strikes(kRowLate)) {
    vault_.hide(text_in(row, "id"), luck_.later_us());
    probe::tracepoint(RowListedLate{text_in(row, "id")});
  }
  if (!vault_.database().query("SELECT 1 FROM tasks WHERE what = 'payout'").step()) {
    plan("payout", row, 3 * luck_.later_us());
  }
  return text_in(row, "id");
}

void Account::write(const char* kind, const Json& of, const Json& object, std::string movement,
                    std::int64_t amount) {
  effects_.rows.push_back(
      journal_.write(kind, of, text_in(object, "id"), std::move(movement), amount, key_));
}

void Account::announce(const char* type, const Json& object) {
  const Json request{{"id", nullptr}, {"idempotency_key", key_.empty() ? Json() : Json(key_)}};
  const Json event = vault_.add("evt", "event",
                                {{"api_version", nullptr},
                                 {"data", Json{{"object", object}}},
                                 {"livemode", false},
                                 {"pending_webhooks", delivers_ ? 1 : 0},
                                 {"request", request},
                                 {"type", type}});
  if (!delivers_) {
    return;
  }
  if (luck_.strikes(kEventLost)) {
    probe::hit<"bank_api.event_lost">();
    return;
  }
  plan(kDeliver, event,
       luck_.strikes(kEventLate) ? luck_.later_us() : luck_.below("payments.event", 400'000));
  if (luck_.strikes(kEventTwice)) {
    probe::hit<"bank_api.event_doubled">();
    plan(kDeliver, event, luck_.later_us());
  }
}

void Account::plan(std::string_view what, const Json& object, std::int64_t after_us) {
  effects_.tasks.push_back(vault_.plan(std::string(what), text_in(object, "id"), after_us));
}

}  // namespace lottery::api
