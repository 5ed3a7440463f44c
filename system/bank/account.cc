#include "system/bank/account.h"

#include <algorithm>
#include <utility>

#include "system/bank/tracepoints.h"
#include "system/probe/probe.h"

namespace bank {
namespace {

// The id in the place of the route's *. Null: the path is of another route.
std::optional<std::string> id_in(std::string_view path, std::string_view route) {
  const std::size_t star = route.find('*');
  if (star == route.npos) {
    return path == route ? std::optional(std::string()) : std::nullopt;
  }
  if (path.size() < route.size() || !path.starts_with(route.substr(0, star)) ||
      !path.ends_with(route.substr(star + 1))) {
    return std::nullopt;
  }
  const std::string id(path.substr(star, path.size() - route.size() + 1));
  return id.find('/') == id.npos ? std::optional(id) : std::nullopt;
}

}  // namespace

Answer Account::post(const std::string& path, const Parameters& given, const std::string& key) {
  struct Route {
    std::string_view path;
    std::string_view kind;  // of the object at *
    Answer (Account::*handler)(Json, const Parameters&);
  };
  static constexpr Route kRoutes[] = {
      {"/v1/payment_intents", "", &Account::create_intent},
      {"/v1/payment_intents/*", "payment_intent", &Account::update_intent},
      {"/v1/payment_intents/*/confirm", "payment_intent", &Account::confirm_intent},
      {"/v1/payment_intents/*/capture", "payment_intent", &Account::capture_intent},
      {"/v1/payment_intents/*/cancel", "payment_intent", &Account::cancel_intent},
      {"/v1/charges", "", &Account::create_charge},
      {"/v1/charges/*", "charge", &Account::update_charge},
      {"/v1/charges/*/capture", "charge", &Account::capture_charge},
      {"/v1/setup_intents", "", &Account::create_setup},
      {"/v1/setup_intents/*", "setup_intent", &Account::update_setup},
      {"/v1/setup_intents/*/confirm", "setup_intent", &Account::confirm_setup},
      {"/v1/setup_intents/*/cancel", "setup_intent", &Account::cancel_setup},
      {"/v1/checkout/sessions", "", &Account::create_session},
      {"/v1/checkout/sessions/*/expire", "checkout.session", &Account::expire_session},
      {"/v1/refunds", "", &Account::create_refund},
      {"/v1/transfers", "", &Account::create_transfer},
      {"/v1/customers", "", &Account::save_customer},
      {"/v1/customers/*", "customer", &Account::save_customer},
      {"DELETE /v1/customers/*", "customer", &Account::delete_customer},
      {"/v1/payment_methods", "", &Account::save_method},
      {"/v1/payment_methods/*", "payment_method", &Account::save_method},
      {"/v1/payment_methods/*/attach", "payment_method", &Account::attach_method},
      {"/v1/payment_methods/*/detach", "payment_method", &Account::detach_method},
      {"/v1/products", "", &Account::save_product},
      {"/v1/products/*", "product", &Account::save_product},
      {"/v1/prices", "", &Account::save_price},
      {"/v1/prices/*", "price", &Account::save_price}};
  key_ = key;
  for (const Route& route : kRoutes) {
    if (const std::optional<std::string> id = id_in(path, route.path)) {
      if (route.handler == &Account::attach_method && is_test_name(*id) &&
          vault_.find(*id).is_null()) {
        return attach_method(new_method(*id), given);
      }
      Answer answer =
          (this->*route.handler)(id->empty() ? Json() : vault_.get(*id, route.kind), given);
      store_tolerated(given, answer);
      return answer;
    }
  }
  const bool is_post = path.starts_with('/');
  throw Invalid("", "", "Unrecognized request URL (" + (is_post ? "POST: " + path : path) + ").",
                404);
}

// None replaces a member that the bank has set, such as `status`.
void Account::store_tolerated(const Parameters& given, Answer& answer) {
  if (given.tolerated().empty() || answer.status != 200) {
    return;
  }
  Json object = vault_.find(text_in(answer.body, "id"));
  if (object.is_null()) {
    return;
  }
  for (const std::string& name : given.tolerated()) {
    if (const std::string member = name.substr(0, name.find('[')); !object.contains(member)) {
      answer.body[member] = object[member] = given.tree(member);
    }
  }
  vault_.save(object);
}

void Account::carry_out(const Task& task) {
  Json object = vault_.find(task.id);
  const std::string status = text_in(object, "status");
  if (task.what == "customer") {
    probe::hit_if<"bank_api.customer_came_too_late">(status == "canceled");
    authenticate(task.id, true);
  } else if (task.what == "debit" && status == "processing") {
    const TestCard card(vault_, text_in(object, "payment_method"));
    const bool fails =
        card.is_bank_account() ? card.has("insufficient") : luck_.below("payments.debit", 4) == 0;
    fails ? fail(object, {"", "insufficient_funds", "insufficient_funds",
                          "The account has not enough money."})
          : succeed(object, object.at("amount").get<std::int64_t>());
  } else if (task.what == "release" && status == "requires_capture") {
    cancel(object, "automatic");
    write("closed", object, object, "", 0);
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
  bool is_planned = false;
  for (store::Query task = vault_.database().query("SELECT id FROM tasks WHERE what = 'payout'");
       !is_planned && task.step();) {
    is_planned = vault_.account_of(task.view(0)) == vault_.account();
  }
  if (!is_planned) {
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
  Json event = vault_.add("evt", "event",
                          {{"api_version", options_.api_version},
                           {"data", Json{{"object", object}}},
                           {"livemode", false},
                           {"pending_webhooks", options_.delivers ? 1 : 0},
                           {"request", request},
                           {"type", type}});
  if (!vault_.account().empty()) {
    event["account"] = vault_.account();
    vault_.save(event);
  }
  const auto is_this_type = [type = std::string_view(type)](std::string_view wanted) {
    return wanted.ends_with('*') ? type.starts_with(wanted.substr(0, wanted.size() - 1))
                                 : type == wanted;
  };
  if (!options_.delivers ||
      (!options_.event_types.empty() && std::ranges::none_of(options_.event_types, is_this_type))) {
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

}  // namespace bank
