// Setup intents: a card is checked and saved now, so that it can be charged later without its
// owner.
#include "system/bank/account.h"

namespace bank {
namespace {

constexpr const char* kOfSetup = " customer description metadata[*] ";
constexpr const char* kOfSetupAttempt = " return_url use_stripe_sdk mandate_data[*] ";

bool is_open_setup(const Json& setup) { return text_in(setup, "status").starts_with("requires_"); }

}  // namespace

void Account::describe_setup(Json& setup, const Parameters& given) {
  given.choice("payment_method_options[card][request_three_d_secure]", "automatic any challenge");
  given.copy_into(setup, "description metadata payment_method_options");
  if (given.has("customer")) {
    setup["customer"] = customer_in(given);
  }
  if (const Json types = given.tree("payment_method_types"); !types.is_null()) {
    setup["payment_method_types"] = types;
  }
  if (const Json method = method_in(given); !method.is_null()) {
    setup["payment_method"] = method;
  }
}

Answer Account::create_setup(Json /*none*/, const Parameters& given) {
  given.allow("confirm usage " + below("automatic_payment_methods", "enabled allow_redirects") +
              kOfMethod + kOfSetup + kOfSetupAttempt);
  const std::string usage = given.choice("usage", "off_session on_session");
  Json members{{"cancellation_reason", nullptr},
               {"customer", nullptr},
               {"last_setup_error", nullptr},
               {"livemode", false},
               {"next_action", nullptr},
               {"payment_method", nullptr},
               {"payment_method_types", Json::array({"card"})},
               {"usage", usage.empty() ? "off_session" : usage}};
  describe_setup(members, given);
  const bool confirms = given.is_true("confirm");
  if (confirms && members.at("payment_method").is_null()) {
    given.required("payment_method");
  }
  Json setup = vault_.add("seti", "setup_intent", members);
  setup["client_secret"] = text_in(setup, "id") + "_secret_test";
  change(setup, status_before_attempt(setup), "setup_intent.created");
  return confirms ? attempt_setup(setup, given) : Answer{.status = 200, .body = setup};
}

Answer Account::update_setup(Json setup, const Parameters& given) {
  given.allow(kOfMethod + kOfSetup);
  const bool changes_card = !method_in(given).is_null() || given.has("customer");
  if (changes_card && !is_open_setup(setup)) {
    return unexpected_state(setup, "given another customer or payment method");
  }
  describe_setup(setup, given);
  if (changes_card) {
    setup["status"] = status_before_attempt(setup);
    setup["next_action"] = nullptr;
  }
  vault_.save(setup);
  return {.status = 200, .body = setup};
}

Answer Account::confirm_setup(Json setup, const Parameters& given) {
  given.allow("client_secret" + kOfMethod + kOfSetupAttempt);
  if (!is_open_setup(setup)) {
    return unexpected_state(setup, "confirmed");
  }
  describe_setup(setup, given);
  return setup.at("payment_method").is_null()
             ? unexpected_state(setup, "confirmed without a payment method")
             : attempt_setup(setup, given);
}

Answer Account::cancel_setup(Json setup, const Parameters& given) {
  given.allow("cancellation_reason");
  given.choice("cancellation_reason", "abandoned duplicate requested_by_customer");
  if (!is_open_setup(setup)) {
    return unexpected_state(setup, "canceled");
  }
  setup["cancellation_reason"] = given.text_or_null("cancellation_reason");
  setup["next_action"] = nullptr;
  change(setup, "canceled", "setup_intent.canceled");
  return {.status = 200, .body = setup};
}

Answer Account::attempt_setup(Json& setup, const Parameters& given) {
  Json as_payment = setup;
  as_payment["capture_method"] = "automatic";
  check_method(as_payment);
  const TestCard card(vault_, text_in(setup, "payment_method"));
  const std::string asked =
      text_in(setup.value(Json::json_pointer("/payment_method_options/card"), Json::object()),
              "request_three_d_secure");
  setup["last_setup_error"] = nullptr;
  if (const Decline* const why = card.decline(); why != nullptr && !why->can_be_attached) {
    fail_setup(setup, *why);
    Json error = setup.at("last_setup_error");
    error["setup_intent"] = setup;
    return {.status = 402, .body = Json{{"error", std::move(error)}}};
  }
  if (card.wants_authentication() || asked == "any" || asked == "challenge") {
    const char* const type = given.is_true("use_stripe_sdk") ? "use_stripe_sdk" : "redirect_to_url";
    const std::string url = options_.pages + "/confirm/" + text_in(setup, "id");
    setup["next_action"] = {{"type", type},
                            {type, Json{{"return_url", given.url("return_url")}, {"url", url}}}};
    change(setup, "requires_action", "setup_intent.requires_action");
  } else {
    save_card(setup);
  }
  return {.status = 200, .body = setup};
}

void Account::save_card(Json& setup) {
  Json method = vault_.find(text_in(setup, "payment_method"), "payment_method");
  method = method.is_null() ? new_method(text_in(setup, "payment_method")) : method;
  if (!setup.at("customer").is_null()) {
    attach(method, text_in(setup, "customer"));
  }
  if (setup.at("usage") == "off_session") {
    Json token = vault_.child_of(text_in(method, "id"), "token");
    token["is_confirmed"] = true;
    vault_.save(token);
  }
  setup["payment_method"] = method.at("id");
  setup["next_action"] = nullptr;
  change(setup, "succeeded", "setup_intent.succeeded");
}

void Account::fail_setup(Json& setup, const Decline& why) {
  setup["last_setup_error"] = {{"type", "card_error"},
                               {"code", why.code},
                               {"decline_code", why.decline_code},
                               {"message", why.message}};
  setup["next_action"] = nullptr;
  setup["payment_method"] = nullptr;
  change(setup, "requires_payment_method", "setup_intent.setup_failed");
}

std::string Account::authenticate_setup(Json setup, bool agrees) {
  const std::string id = text_in(setup, "id");
  if (setup.at("status") != "requires_action") {
    return "/confirm/" + id;
  }
  const Json& action = setup.at("next_action");
  const std::string back = text_in(action.at(text_in(action, "type")), "return_url");
  if (agrees) {
    save_card(setup);
  } else {
    fail_setup(setup, {.word = "",
                       .code = "setup_intent_authentication_failure",
                       .decline_code = "generic_decline",
                       .message = "The customer has not confirmed."});
  }
  return way_back(back, setup, agrees);
}

}  // namespace bank
