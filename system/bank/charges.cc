// An attempt to pay an intent: the customer may have to confirm, and then the card is declined,
// authorised or charged.
#include <algorithm>

#include "system/bank/account.h"
#include "system/probe/probe.h"

namespace bank {
namespace {

constexpr std::int64_t kAuthorisationLife_us = 7 * 86'400 * std::int64_t{1'000'000};

}  // namespace

void Account::check_method(const Json& intent) {
  const std::string id = text_in(intent, "payment_method");
  const TestCard card(vault_, id);
  const Json types = intent.value("allowed_payment_method_types", Json());
  const std::string owner = text_in(vault_.find(id), "customer");
  const char* const refusal =
      types.is_array() && std::count(types.begin(), types.end(), card.type()) == 0
          ? "is of a type that this payment does not allow"
      : card.is_bank_account() && intent.at("capture_method") == "manual"
          ? "cannot be captured manually"
      : !owner.empty() && owner != text_in(intent, "customer")
          ? "belongs to a customer, whom the payment must name"
      : vault_.child_of(id, "token").contains("is_spent")
          ? "was used without a customer, or detached, and cannot be used again"
          : nullptr;
  if (refusal != nullptr) {
    throw Invalid("", "payment_method", "The PaymentMethod " + id + " " + refusal + ".");
  }
}

Answer Account::attempt(Json& intent, const Presence& presence) {
  check_method(intent);
  const TestCard card(vault_, text_in(intent, "payment_method"));
  const Json options = intent.value("payment_method_options", Json());
  const std::string asked =
      options.contains("card") ? text_in(options.at("card"), "request_three_d_secure") : "";
  // Its owner has confirmed when it was saved, which is what a setup intent is for.
  const bool is_set_up =
      presence.is_away && !card.has("required") &&
      vault_.child_of(text_in(intent, "payment_method"), "token").contains("is_confirmed");
  const bool has_confirmed = intent.at("confirmation_method") == "manual" &&
                             text_in(vault_.child_of(text_in(intent, "id"), "consent"),
                                     "payment_method") == text_in(intent, "payment_method");
  const bool must_confirm = !has_confirmed && ((card.wants_authentication() && !is_set_up) ||
                                               asked == "any" || asked == "challenge");
  const bool may_be_asked = card.decline() == nullptr && !has_confirmed;
  const bool is_gone = must_confirm || (may_be_asked && luck_.strikes(kCustomerGone));
  const bool is_late = !is_gone && may_be_asked && luck_.strikes(kCustomerLate);
  intent["last_payment_error"] = nullptr;
  if (!is_gone && !is_late) {
    take_money(intent);
  } else if (presence.is_away) {
    fail(intent, {"", "authentication_required", "authentication_required",
                  "Your card was declined. This payment needs authentication."});
  } else {
    ask_customer(intent, presence);
    if (is_late) {
      plan("customer", intent, luck_.later_us());
    }
  }
  if (Json error = intent.at("last_payment_error"); !error.is_null()) {
    error["payment_intent"] = intent;
    return {402, Json{{"error", std::move(error)}}};
  }
  return {200, intent};
}

void Account::ask_customer(Json& intent, const Presence& presence) {
  const std::string url = options_.pages + "/confirm/" + text_in(intent, "id");
  const char* const type = presence.uses_sdk ? "use_stripe_sdk" : "redirect_to_url";
  intent["next_action"] = {{"type", type},
                           {type, Json{{"return_url", presence.return_url}, {"url", url}}}};
  change(intent, "requires_action", "payment_intent.requires_action");
  if (options_.delivers && luck_.strikes(kEventForged)) {
    plan(kForge, intent, 0);
  }
}

std::string Account::authenticate(const std::string& intent_id, bool agrees) {
  if (intent_id.starts_with("seti_")) {
    return authenticate_setup(vault_.get(intent_id, "setup_intent"), agrees);
  }
  Json intent = vault_.get(intent_id, "payment_intent");
  if (intent.at("status") != "requires_action") {
    return "/confirm/" + intent_id;
  }
  const Json& action = intent.at("next_action");
  const std::string back = text_in(action.at(text_in(action, "type")), "return_url");
  if (!agrees) {
    fail(intent, {"", "payment_intent_authentication_failure", "generic_decline",
                  "The customer has not confirmed."});
  } else if (intent.at("confirmation_method") == "manual") {  // the shop must confirm again
    vault_.add("consent", "consent", {{"payment_method", intent.at("payment_method")}}, intent_id);
    intent["next_action"] = nullptr;
    intent["status"] = "requires_confirmation";
    vault_.save(intent);
  } else {
    take_money(intent);
  }
  if (const Json session = session_of(intent); !session.is_null()) {
    return pay_at(text_in(session, "id"), "");
  }
  return way_back(back, intent, agrees);
}

std::string Account::way_back(const std::string& return_url, const Json& intent,
                              bool has_agreed) const {
  const std::string id = text_in(intent, "id");
  if (return_url.empty()) {
    return "/confirm/" + id;
  }
  const std::string kind = text_in(intent, "object");
  std::string url =
      return_url + (return_url.find('?') == std::string::npos ? "?" : "&") + kind + "=" + id;
  if (!options_.has_brief_answers) {
    const bool has_failed = !has_agreed || intent.at("status") == "requires_payment_method";
    url += "&" + kind + "_client_secret=" + text_in(intent, "client_secret") +
           "&redirect_status=" + (has_failed ? "failed" : "succeeded");
  }
  return url;
}

void Account::take_money(Json& intent) {
  const TestCard card(vault_, text_in(intent, "payment_method"));
  intent["next_action"] = nullptr;
  if (const Decline* const decline = card.decline()) {
    fail(intent, *decline);
    return;
  }
  keep_or_spend_method(intent);
  if (intent.at("capture_method") == "manual") {
    authorise(intent);
  } else if (card.is_bank_account() || luck_.strikes(kDebit)) {
    probe::hit<"bank_api.payment_is_processing">();
    change(intent, "processing", "payment_intent.processing");
    plan("debit", intent, luck_.later_us());
    tell_session(intent);
  } else {
    succeed(intent, intent.at("amount").get<std::int64_t>());
  }
}

// The members that Stripe's reference has for each charge, and that its typed clients read.
Json Account::details_of_charge(const Json& intent) {
  const std::string id = text_in(intent, "payment_method");
  const TestCard card(vault_, id);
  const Json stored = vault_.find(id, "payment_method");
  const Json method = stored.is_null() ? card.members() : stored;
  Json billing{{"address", nullptr}, {"email", nullptr}, {"name", nullptr}, {"phone", nullptr}};
  if (method.at("billing_details").is_object()) {
    billing.update(method.at("billing_details"));
  }
  const Json outcome{{"network_status", "approved_by_network"},
                     {"reason", nullptr},
                     {"risk_level", "normal"},
                     {"seller_message", "The payment is complete."},
                     {"type", "authorized"}};
  Json details{{"billing_details", billing},
               {"outcome", outcome},
               {"payment_method_details",
                Json{{"type", card.type()}, {card.type(), method.at(card.type())}}}};
  for (const char* const name :
       {"application", "application_fee", "application_fee_amount",
        "calculated_statement_descriptor", "failure_balance_transaction", "failure_code",
        "failure_message", "fraud_details", "on_behalf_of", "receipt_number", "receipt_url",
        "review", "source", "source_transfer", "statement_descriptor",
        "statement_descriptor_suffix", "transfer_data"}) {
    details[name] = intent.value(name, Json());
  }
  return details;
}

Json Account::new_charge(Json& intent) {
  Json members{{"amount_captured", 0},
               {"amount_refunded", 0},
               {"balance_transaction", nullptr},
               {"captured", false},
               {"disputed", false},
               {"livemode", false},
               {"paid", true},
               {"payment_intent", intent.at("id")},
               {"refunded", false}};
  for (const char* name : {"amount", "currency", "customer", "description", "metadata",
                           "payment_method", "receipt_email", "shipping", "transfer_group"}) {
    members[name] = intent.value(name, Json());
  }
  if (!options_.has_brief_answers) {
    members.update(details_of_charge(intent));
  }
  Json charge = vault_.add("ch", "charge", members, text_in(intent, "id"));
  intent["latest_charge"] = charge.at("id");
  return charge;
}

void Account::authorise(Json& intent) {
  Json charge = new_charge(intent);
  change(charge, "succeeded", "charge.succeeded");
  intent["amount_capturable"] = intent.at("amount");
  change(intent, "requires_capture", "payment_intent.amount_capturable_updated");
  plan("release", intent, kAuthorisationLife_us);
  tell_session(intent);
}

void Account::succeed(Json& intent, std::int64_t amount) {
  const bool was_held = intent.at("status") == "requires_capture";
  Json charge = was_held ? vault_.find(text_in(intent, "latest_charge")) : new_charge(intent);
  const std::string movement = book("charge", "charge", charge, amount, 25 + amount * 15 / 1000);
  charge["amount_captured"] = amount;
  charge["balance_transaction"] = movement;
  charge["captured"] = true;
  change(charge, "succeeded", was_held ? "charge.captured" : "charge.succeeded");
  intent["amount_capturable"] = 0;
  intent["amount_received"] = amount;
  change(intent, "succeeded", "payment_intent.succeeded");
  write("charge", intent, intent, movement, amount);
  tell_session(intent);
  if (TestCard(vault_, text_in(intent, "payment_method")).has("dispute") ||
      luck_.strikes(kDispute)) {
    plan("dispute", charge, luck_.later_us());
  }
}

void Account::fail(Json& intent, const Decline& why) {
  intent["last_payment_error"] = {{"type", "card_error"},
                                  {"code", why.code},
                                  {"decline_code", why.decline_code},
                                  {"message", why.message}};
  intent["next_action"] = nullptr;
  intent["payment_method"] = nullptr;
  change(intent, "requires_payment_method", "payment_intent.payment_failed");
  tell_session(intent);
  if (options_.delivers && luck_.strikes(kEventForged)) {
    plan(kForge, intent, 0);
  }
}

}  // namespace bank
