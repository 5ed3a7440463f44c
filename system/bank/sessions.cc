// Checkout Sessions: the customer pays on a page of the bank. The session's intent is made when he
// first tries.
#include "system/bank/account.h"
#include "system/bank/currencies.h"

namespace bank {
namespace {

constexpr std::int64_t kSessionLife_s = 86'400;
constexpr std::int64_t kShortestLife_s = 1790;  // half an hour, less the time of the request

}  // namespace

// What the session's intent will have is kept in an object of its own, which no route shows.
Answer Account::create_session(Json /*none*/, const Parameters& given) {
  static const std::string kKnown =
      "cancel_url client_reference_id customer customer_email expires_at locale metadata[*] mode "
      "return_url submit_type success_url ui_mode" +
      std::string(kMethodTypes) + below("payment_intent_data", kAboutIntent) +
      below("line_items[]",
            "price quantity " +
                below("price_data",
                      "currency product unit_amount " +
                          below("product_data", "description images[] metadata[*] name")));
  given.allow(kKnown);
  if (given.required("mode") != "payment") {
    throw Invalid("", "mode", "This bank knows only the mode payment.");
  }
  if (given.has("customer") && given.has("customer_email")) {
    throw Invalid("parameters_exclusive", "customer", "Give customer or customer_email, not both.");
  }
  const std::int64_t life_s =
      given.has("expires_at") ? given.integer("expires_at") - vault_.now_s() : kSessionLife_s;
  if (life_s < kShortestLife_s || life_s > kSessionLife_s) {
    throw Invalid("", "expires_at", "A session expires after 30 minutes to 24 hours.");
  }
  const Json items = line_items_in(given);
  const std::string currency = text_in(items.front(), "currency");
  std::int64_t amount = 0;
  for (const Json& item : items) {
    amount =
        std::min<std::int64_t>(INT32_MAX, amount + item.at("amount_total").get<std::int64_t>());
  }
  // A form within the shop's own page has one address for the way back.
  const std::string ui_mode =
      given.choice("ui_mode", "hosted hosted_page embedded embedded_page custom elements");
  const bool is_embedded = !ui_mode.empty() && !ui_mode.starts_with("hosted");
  if (!is_embedded) {
    given.required("success_url");
  }
  given.choice("submit_type", "auto book donate pay");
  Json for_intent{{"line_items", items}, {"name", items.front().at("description")}};
  describe_intent(for_intent, given, "payment_intent_data");
  Json members{
      {"amount_subtotal", amount},
      {"amount_total", chargeable(amount, currency, "line_items")},
      {"cancel_url", given.url("cancel_url")},
      {"currency", currency},
      {"customer", for_intent.at("customer")},
      {"customer_details", nullptr},
      {"expires_at", vault_.now_s() + life_s},
      {"livemode", false},
      {"mode", "payment"},
      {"payment_intent", nullptr},
      {"payment_method_types", for_intent.value("payment_method_types", Json::array({"card"}))},
      {"payment_status", "unpaid"},
      {"status", "open"},
      {"success_url", given.url("success_url")}};
  given.copy_into(members, "client_reference_id customer_email locale metadata submit_type");
  Json session = vault_.add("cs_test", "checkout.session", members);
  session["url"] = options_.pages + "/pay/" + text_in(session, "id");
  if (is_embedded) {
    given.copy_into(session, "ui_mode");
    session["client_secret"] = text_in(session, "id") + "_secret_test";
    session["return_url"] = given.url("return_url");
  }
  vault_.save(session);
  vault_.add("wish", "wish", for_intent, text_in(session, "id"));
  plan("expire", session, life_s * 1'000'000);
  return {200, session};
}

Answer Account::expire_session(Json session, const Parameters& given) {
  given.allow("");
  return expire(std::move(session));
}

Answer Account::expire(Json session) {
  if (session.at("status") != "open") {
    return error_answer(400, "invalid_request_error", "",
                        "Only an open Checkout Session can be expired, and this one is " +
                            text_in(session, "status") + ".");
  }
  if (Json intent = vault_.find(text_in(session, "payment_intent")); !intent.is_null()) {
    cancel(intent, "expired");
  }
  session["url"] = nullptr;
  change(session, "expired", "checkout.session.expired");
  write("closed", session, session, "", 0);
  return {200, session};
}

// Without a method he only wants to know where to go.
std::string Account::pay_at(const std::string& session_id, const std::string& method) {
  Json session = vault_.get(session_id, "checkout.session");
  if (session.at("status") == "open" && !method.empty()) {
    Json intent = vault_.find(text_in(session, "payment_intent"));
    if (intent.is_null()) {
      Json wish = vault_.child_of(session_id, "wish");
      for (const char* name : {"id", "object", "created", "name", "line_items"}) {
        wish.erase(name);
      }
      wish["amount"] = session.at("amount_total");
      wish["currency"] = session.at("currency");
      intent = new_intent(wish, session_id);
      session["payment_intent"] = intent.at("id");
      vault_.save(session);
    }
    intent["payment_method"] = method;
    attempt(intent, {});
    if (intent.at("status") == "requires_action") {
      return "/confirm/" + text_in(intent, "id");
    }
    session = vault_.get(session_id, "checkout.session");
  }
  std::string url =
      text_in(session, session.contains("client_secret") ? "return_url" : "success_url");
  if (session.at("status") != "complete" || url.empty()) {
    return "/pay/" + session_id;
  }
  constexpr std::string_view kPlaceholder = "{CHECKOUT_SESSION_ID}";
  const std::size_t place = url.find(kPlaceholder);
  return place == url.npos ? url : url.replace(place, kPlaceholder.size(), session_id);
}

Json Account::session_of(const Json& intent) {
  return vault_.find(vault_.parent_of(text_in(intent, "id")), "checkout.session");
}

// A session is complete once its payment is processing, and cannot be paid again if that fails.
void Account::tell_session(const Json& intent) {
  Json session = session_of(intent);
  const bool has_failed = intent.at("status") == "requires_payment_method";
  if (session.is_null() || (has_failed && session.at("status") == "open")) {
    return;
  }
  session["payment_status"] = intent.at("status") == "succeeded" ? "paid" : "unpaid";
  session["url"] = nullptr;
  if (session.at("status") != "open" && intent.at("capture_method") == "manual") {
    vault_.save(session);
    return;
  }
  const Json customer = vault_.find(text_in(session, "customer"));
  session["customer_details"] = {{"email", customer.is_null()
                                               ? session.value("customer_email", Json())
                                               : customer.value("email", Json())}};
  change(session, "complete",
         session.at("status") == "open" ? "checkout.session.completed"
         : has_failed                   ? "checkout.session.async_payment_failed"
                                        : "checkout.session.async_payment_succeeded");
  if (has_failed) {
    write("closed", session, session, "", 0);
  }
}

}  // namespace bank
