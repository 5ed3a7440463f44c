// Payment intents: one is made, confirmed with a payment method, and succeeds at most once.
#include <utility>

#include "system/lottery/bank/api/account.h"
#include "system/probe/probe.h"

namespace lottery::api {
namespace {

// Many of them are only taken, so that a real checkout needs no change.
constexpr std::string_view kOfConfirm =
    "payment_method payment_method_data payment_method_options payment_method_types return_url "
    "off_session receipt_email setup_future_usage shipping use_stripe_sdk mandate_data";
constexpr std::string_view kOfCreate =
    " amount currency confirm customer description metadata automatic_payment_methods "
    "capture_method confirmation_method statement_descriptor statement_descriptor_suffix "
    "transfer_group";

// Null when the request names none.
Json method_in(const Parameters& given) {
  const char* const name =
      given.has("payment_method") ? "payment_method" : "payment_method_data[card][token]";
  const std::string method = given.text(name);
  if (!method.empty() && !method.starts_with("pm_") && !method.starts_with("tok_")) {
    throw Invalid("resource_missing", name,
                  "No such PaymentMethod: '" + method + "'. Try pm_card_visa.");
  }
  return given.text_or_null(name);
}

bool can_be_paid(const Json& intent) { return text_in(intent, "status").starts_with("requires_"); }

Answer unexpected_state(const Json& intent, const std::string& deed) {
  Answer answer = error_answer(400, "invalid_request_error", "payment_intent_unexpected_state",
                               "This PaymentIntent cannot be " + deed + ", because its status is " +
                                   text_in(intent, "status") + ".");
  answer.body["error"]["payment_intent"] = intent;
  return answer;
}

}  // namespace

Json Account::new_intent(std::int64_t amount, const std::string& currency, const Json& members,
                         std::string_view session) {
  Json all{{"amount", amount},
           {"amount_capturable", 0},
           {"amount_received", 0},
           {"canceled_at", nullptr},
           {"cancellation_reason", nullptr},
           {"capture_method", "automatic"},
           {"confirmation_method", "automatic"},
           {"currency", currency},
           {"customer", nullptr},
           {"description", nullptr},
           {"last_payment_error", nullptr},
           {"latest_charge", nullptr},
           {"livemode", false},
           {"next_action", nullptr},
           {"payment_method", nullptr},
           {"payment_method_types", Json::array({"card"})}};
  all.update(members);
  Json intent = vault_.add("pi", "payment_intent", all, session);
  intent["client_secret"] = text_in(intent, "id") + "_secret_test";
  change(
      intent,
      intent.at("payment_method").is_null() ? "requires_payment_method" : "requires_confirmation",
      "payment_intent.created");
  return intent;
}

Answer Account::create_intent(const Parameters& given) {
  given.allow(std::string(kOfConfirm) + std::string(kOfCreate));
  const std::int64_t amount = chargeable(given.integer("amount"), "amount");
  const std::string currency = given.currency("currency");
  const bool confirms = has_word(given.text("confirm"), "true");
  const Json method = method_in(given);
  const Json return_url = given.url("return_url");
  if (given.text("capture_method") == "manual") {
    throw Invalid("", "capture_method",
                  "This bank captures at once; it does not know manual capture.");
  }
  if (confirms && method.is_null()) {
    given.required("payment_method");
  }
  Json intent = new_intent(amount, currency,
                           {{"customer", given.text_or_null("customer")},
                            {"description", given.text_or_null("description")},
                            {"metadata", given.metadata("metadata")},
                            {"payment_method", method}});
  return confirms ? attempt(intent, return_url) : Answer{200, intent};
}

Answer Account::confirm_intent(Json intent, const Parameters& given) {
  given.allow(kOfConfirm);
  const Json method = method_in(given);
  const Json return_url = given.url("return_url");
  if (!session_of(intent).is_null()) {
    throw Invalid("", "", "The PaymentIntent of a Checkout Session is confirmed on its page.");
  }
  if (!can_be_paid(intent)) {
    probe::hit<"bank_api.second_confirmation_refused">();
    return unexpected_state(intent, "confirmed");
  }
  if (!method.is_null()) {
    intent["payment_method"] = method;
  } else if (intent.at("payment_method").is_null()) {
    return unexpected_state(intent, "confirmed without a payment method");
  }
  return attempt(intent, return_url);
}

Answer Account::attempt(Json& intent, const Json& return_url) {
  const std::string method = text_in(intent, "payment_method");
  intent["last_payment_error"] = nullptr;
  if (has_word(method, "declined")) {
    fail(intent, "card_declined", "Your card was declined.");
    Json error = intent.at("last_payment_error");
    error["payment_intent"] = intent;
    return {402, Json{{"error", std::move(error)}}};
  }
  if (has_word(method, "authentication") || has_word(method, "threedsecure") ||
      luck_.strikes(kCustomerGone)) {
    ask_customer(intent, return_url);
  } else if (luck_.strikes(kCustomerLate)) {
    ask_customer(intent, return_url);
    plan("customer", intent, luck_.later_us());
  } else {
    take_money(intent);
  }
  return {200, intent};
}

void Account::ask_customer(Json& intent, const Json& return_url) {
  const Json redirect{{"return_url", return_url},
                      {"url", pages_ + "/confirm/" + text_in(intent, "id")}};
  intent["next_action"] = {{"type", "redirect_to_url"}, {"redirect_to_url", redirect}};
  change(intent, "requires_action", "payment_intent.requires_action");
  if (delivers_ && luck_.strikes(kEventForged)) {
    plan(kForge, intent, 0);
  }
}

std::string Account::authenticate(const std::string& intent_id, bool agrees) {
  Json intent = vault_.get(intent_id, "payment_intent");
  if (intent.at("status") != "requires_action") {
    return "/confirm/" + intent_id;
  }
  const std::string back = text_in(intent.at("next_action").at("redirect_to_url"), "return_url");
  agrees ? take_money(intent)
         : fail(intent, "payment_intent_authentication_failure", "The customer has not confirmed.");
  if (const Json session = session_of(intent); !session.is_null()) {
    return pay_at(text_in(session, "id"), "");
  }
  return back.empty()
             ? "/confirm/" + intent_id
             : back + (back.find('?') == back.npos ? "?" : "&") + "payment_intent=" + intent_id;
}

void Account::take_money(Json& intent) {
  intent["next_action"] = nullptr;
  if (has_word(text_in(intent, "payment_method"), "bankaccount") || luck_.strikes(kDebit)) {
    probe::hit<"bank_api.payment_is_processing">();
    change(intent, "processing", "payment_intent.processing");
    plan("debit", intent, luck_.later_us());
    tell_session(intent);
  } else {
    succeed(intent);
  }
}

void Account::succeed(Json& intent) {
  const auto amount = intent.at("amount").get<std::int64_t>();
  Json members{{"amount", amount},     {"amount_captured", amount},
               {"amount_refunded", 0}, {"captured", true},
               {"disputed", false},    {"livemode", false},
               {"paid", true},         {"payment_intent", intent.at("id")},
               {"refunded", false}};
  for (const char* name : {"currency", "customer", "description", "metadata", "payment_method"}) {
    members[name] = intent.at(name);
  }
  Json charge = vault_.add("ch", "charge", members, text_in(intent, "id"));
  const std::string movement = book("charge", "charge", charge, amount, 25 + amount * 15 / 1000);
  charge["balance_transaction"] = movement;
  change(charge, "succeeded", "charge.succeeded");
  intent["amount_received"] = amount;
  intent["latest_charge"] = charge.at("id");
  change(intent, "succeeded", "payment_intent.succeeded");
  Json described = intent;  // a shop often names its order only in the session
  if (const Json session = session_of(intent); !session.is_null()) {
    described["metadata"] = session.at("metadata");
    if (session.at("client_reference_id").is_string()) {
      described["metadata"]["reference"] = session.at("client_reference_id");
    }
    described["metadata"].update(intent.at("metadata"));
  }
  write("charge", described, intent, movement, amount);
  tell_session(intent);
  if (has_word(text_in(intent, "payment_method"), "dispute") || luck_.strikes(kDispute)) {
    plan("dispute", charge, luck_.later_us());
  }
}

void Account::fail(Json& intent, const char* code, const char* message) {
  intent["last_payment_error"] = {{"type", "card_error"},
                                  {"code", code},
                                  {"decline_code", "generic_decline"},
                                  {"message", message}};
  intent["next_action"] = nullptr;
  intent["payment_method"] = nullptr;
  change(intent, "requires_payment_method", "payment_intent.payment_failed");
  tell_session(intent);
  if (delivers_ && luck_.strikes(kEventForged)) {
    plan(kForge, intent, 0);
  }
}

Answer Account::cancel_intent(Json intent, const Parameters& given) {
  given.allow("cancellation_reason");
  if (!session_of(intent).is_null()) {
    throw Invalid(
        "", "", "The PaymentIntent of a Checkout Session cannot be canceled. Expire the session.");
  }
  if (!can_be_paid(intent)) {
    probe::hit_if<"bank_api.paid_before_it_was_canceled">(intent.at("status") != "canceled");
    return unexpected_state(intent, "canceled");
  }
  cancel(intent, given.text_or_null("cancellation_reason"));
  write("closed", intent, intent, "", 0);
  return {200, intent};
}

void Account::cancel(Json& intent, const Json& reason) {
  intent["canceled_at"] = vault_.now_s();
  intent["cancellation_reason"] = reason;
  intent["next_action"] = nullptr;
  change(intent, "canceled", "payment_intent.canceled");
}

}  // namespace lottery::api
