// The requests about payment intents: one is made, confirmed with a payment method, and succeeds at
// most once.
#include "system/bank/account.h"
#include "system/bank/currencies.h"
#include "system/probe/probe.h"

namespace bank {
namespace {

const std::string kOfAttempt = " error_on_requires_action off_session return_url use_stripe_sdk ";

bool can_be_paid(const Json& intent) {
  return text_in(intent, "status").starts_with("requires_") &&
         intent.at("status") != "requires_capture";
}

}  // namespace

Answer unexpected_state(const Json& intent, const std::string& deed) {
  const std::string kind = text_in(intent, "object");
  const std::string title = kind == "setup_intent" ? "SetupIntent" : "PaymentIntent";
  Answer answer = error_answer(400, "invalid_request_error", kind + "_unexpected_state",
                               "This " + title + " cannot be " + deed + ", because its status is " +
                                   text_in(intent, "status") + ".");
  answer.body["error"][kind] = intent;
  return answer;
}

const char* status_before_attempt(const Json& intent) {
  return intent.at("payment_method").is_null() ? "requires_payment_method"
                                               : "requires_confirmation";
}

Json method_in(const Parameters& given) {
  const char* const name =
      given.has("payment_method") ? "payment_method" : "payment_method_data[card][token]";
  const std::string method = given.text(name);
  if (!method.empty() && !is_test_name(method)) {
    throw Invalid("resource_missing", name,
                  "No such PaymentMethod: '" + method + "'. Try pm_card_visa.");
  }
  if (!given.choice("payment_method_data[type]", "card").empty()) {
    given.required(name);
  }
  return given.text_or_null(name);
}

void Account::describe_intent(Json& intent, const Parameters& given, const std::string& prefix) {
  const auto name = [&](const char* member) {
    return prefix.empty() ? member : prefix + "[" + member + "]";
  };
  given.choice(name("setup_future_usage"), "on_session off_session");
  given.choice("payment_method_options[card][request_three_d_secure]", "automatic any challenge");
  given.copy_into(intent,
                  "description metadata payment_method_options receipt_email setup_future_usage "
                  "shipping statement_descriptor statement_descriptor_suffix transfer_group",
                  prefix);
  // A platform's shares are recorded, but no balance follows them.
  if (given.has(name("application_fee_amount"))) {
    intent["application_fee_amount"] = given.integer(name("application_fee_amount"));
  }
  for (const char* const member : {"on_behalf_of", "transfer_data"}) {
    if (const Json value = given.tree(name(member)); !value.is_null()) {
      intent[member] = value;
    }
  }
  const std::string capture =
      given.choice(name("capture_method"), "automatic automatic_async manual");
  intent["capture_method"] =
      capture.empty() ? intent.value("capture_method", "automatic") : capture;
  intent["customer"] =
      given.has("customer") ? customer_in(given) : intent.value("customer", Json());
  for (const char* const types : {"payment_method_types", "allowed_payment_method_types"}) {
    if (const Json list = given.tree(types); !list.is_null()) {
      intent["payment_method_types"] = intent["allowed_payment_method_types"] = list;
    }
  }
  if (const Json method = method_in(given); !method.is_null() || given.has("payment_method")) {
    intent["payment_method"] = method;
  }
}

Json Account::new_intent(const Json& members, std::string_view session) {
  Json all{{"amount_capturable", 0},
           {"amount_received", 0},
           {"canceled_at", nullptr},
           {"cancellation_reason", nullptr},
           {"capture_method", "automatic"},
           {"confirmation_method", "automatic"},
           {"last_payment_error", nullptr},
           {"latest_charge", nullptr},
           {"livemode", false},
           {"next_action", nullptr},
           {"payment_method", nullptr},
           {"payment_method_types", Json::array({"card"})}};
  all.update(members);
  Json intent = vault_.add("pi", "payment_intent", all, session);
  intent["client_secret"] = text_in(intent, "id") + "_secret_test";
  change(intent, status_before_attempt(intent), "payment_intent.created");
  return intent;
}

Answer Account::create_intent(Json /*none*/, const Parameters& given) {
  given.allow("amount currency confirm confirmation_method customer " +
              below("automatic_payment_methods", "enabled allow_redirects") + kOfMethod +
              kAboutIntent + kOfAttempt);
  const std::int64_t amount = given.integer("amount");
  const std::string currency = given.currency("currency");
  Json members{{"amount", chargeable(amount, currency, "amount")}, {"currency", currency}};
  if (given.choice("confirmation_method", "automatic manual") == "manual") {
    members["confirmation_method"] = "manual";
  }
  if (given.has("automatic_payment_methods[enabled]")) {
    const bool never =
        given.choice("automatic_payment_methods[allow_redirects]", "always never") == "never";
    members["automatic_payment_methods"] = {
        {"allow_redirects", never ? "never" : "always"},
        {"enabled", given.is_true("automatic_payment_methods[enabled]")}};
  }
  describe_intent(members, given);
  const bool confirms = given.is_true("confirm");
  if (confirms && !members.contains("payment_method")) {
    given.required("payment_method");
  }
  for (const char* const name : {"error_on_requires_action", "off_session", "return_url"}) {
    if (!confirms && given.has(name)) {
      throw Invalid("", name, std::string(name) + " can only be used with confirm=true.");
    }
  }
  Json intent = new_intent(members);
  return confirms ? confirm(intent, given) : Answer{200, intent};
}

Answer Account::update_intent(Json intent, const Parameters& given) {
  given.allow("amount currency customer" + kOfMethod + kAboutIntent);
  bool changes_payment = false;
  for (const char* const name : {"amount", "currency", "capture_method", "payment_method",
                                 "payment_method_data[type]", "setup_future_usage"}) {
    changes_payment = changes_payment || given.has(name);
    if (given.has(name) && (!can_be_paid(intent) || !session_of(intent).is_null())) {
      return unexpected_state(intent, "given another " + std::string(name));
    }
  }
  describe_intent(intent, given);
  if (changes_payment) {  // which must be confirmed again
    intent["currency"] =
        given.has("currency") ? Json(given.currency("currency")) : intent.at("currency");
    intent["amount"] = chargeable(
        given.has("amount") ? given.integer("amount") : intent.at("amount").get<std::int64_t>(),
        text_in(intent, "currency"), "amount");
    intent["status"] = status_before_attempt(intent);
    intent["next_action"] = nullptr;
  }
  vault_.save(intent);
  return {200, intent};
}

Answer Account::confirm_intent(Json intent, const Parameters& given) {
  given.allow("capture_method client_secret receipt_email setup_future_usage " +
              below("shipping", kShipping) + kOfMethod + kOfAttempt);
  Json described = intent;
  describe_intent(described, given);
  if (!session_of(intent).is_null()) {
    throw Invalid("", "", "The PaymentIntent of a Checkout Session is confirmed on its page.");
  }
  if (!can_be_paid(intent)) {
    probe::hit<"bank_api.second_confirmation_refused">();
    return unexpected_state(intent, "confirmed");
  }
  return described.at("payment_method").is_null()
             ? unexpected_state(intent, "confirmed without a payment method")
             : confirm(described, given);
}

Answer Account::confirm(Json& intent, const Parameters& given) {
  const std::string away = given.choice("off_session", "true True one_off recurring false False");
  return attempt(intent, {given.url("return_url"),
                          given.is_true("error_on_requires_action") ||
                              (!away.empty() && !has_word(away, "false")),
                          given.is_true("use_stripe_sdk")});
}

Answer Account::capture_intent(Json intent, const Parameters& given) {
  given.allow(
      "amount_to_capture application_fee_amount final_capture metadata[*] statement_descriptor "
      "statement_descriptor_suffix");
  given.choice("final_capture", "true True");
  if (intent.at("status") != "requires_capture") {
    return unexpected_state(intent, "captured");
  }
  const auto most = intent.at("amount_capturable").get<std::int64_t>();
  const std::int64_t amount =
      given.has("amount_to_capture") ? given.integer("amount_to_capture") : most;
  if (amount > most) {
    throw Invalid("amount_too_large", "amount_to_capture",
                  "At most " + std::to_string(most) + " can be captured.");
  }
  describe_intent(intent, given);
  succeed(intent, chargeable(amount, text_in(intent, "currency"), "amount_to_capture"));
  return {200, intent};
}

Answer Account::cancel_intent(Json intent, const Parameters& given) {
  given.allow("cancellation_reason");
  given.choice("cancellation_reason", "abandoned duplicate fraudulent requested_by_customer");
  const bool is_held = intent.at("status") == "requires_capture";
  if (!is_held && !session_of(intent).is_null()) {
    throw Invalid(
        "", "", "The PaymentIntent of a Checkout Session cannot be canceled. Expire the session.");
  }
  if (!is_held && !can_be_paid(intent)) {
    probe::hit_if<"bank_api.paid_before_it_was_canceled">(intent.at("status") != "canceled");
    return unexpected_state(intent, "canceled");
  }
  cancel(intent, given.text_or_null("cancellation_reason"));
  write("closed", intent, intent, "", 0);
  return {200, intent};
}

void Account::cancel(Json& intent, const Json& reason) {
  intent["amount_capturable"] = 0;
  intent["canceled_at"] = vault_.now_s();
  intent["cancellation_reason"] = reason;
  intent["next_action"] = nullptr;
  change(intent, "canceled", "payment_intent.canceled");
}

}  // namespace bank
