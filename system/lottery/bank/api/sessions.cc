// Checkout Sessions: the customer pays on a page of the bank. The session's intent is made when he
// first tries.
#include "system/lottery/bank/api/account.h"

namespace lottery::api {
namespace {

constexpr std::int64_t kSessionLife_s = 86'400;

}  // namespace

// What the session's intent will have is kept in an object of its own, which no route shows.
Answer Account::create_session(const Parameters& given) {
  given.allow(
      "mode line_items success_url cancel_url client_reference_id customer customer_email "
      "metadata payment_intent_data payment_method_types locale submit_type");
  if (given.required("mode") != "payment") {
    throw Invalid("", "mode", "This bank knows only the mode payment.");
  }
  const std::string currency = given.currency("line_items[0][price_data][currency]");
  std::int64_t amount = 0;
  for (int i = 0; i == 0 || given.has("line_items[" + std::to_string(i) + "][quantity]"); ++i) {
    const std::string item = "line_items[" + std::to_string(i) + "]";
    constexpr std::int64_t kTooMuch = 100'000'000;
    amount = std::min(
        kTooMuch,
        amount + std::min(kTooMuch, given.integer(item + "[quantity]")) *
                     std::min(kTooMuch, given.integer(item + "[price_data][unit_amount]")));
  }
  chargeable(amount, "line_items");
  given.required("success_url");
  const Json for_intent{{"customer", given.text_or_null("customer")},
                        {"description", given.text_or_null("payment_intent_data[description]")},
                        {"metadata", given.metadata("payment_intent_data[metadata]")},
                        {"name", given.text("line_items[0][price_data][product_data][name]")}};
  Json session = vault_.add("cs_test", "checkout.session",
                            {{"amount_total", amount},
                             {"cancel_url", given.url("cancel_url")},
                             {"client_reference_id", given.text_or_null("client_reference_id")},
                             {"currency", currency},
                             {"expires_at", vault_.now_s() + kSessionLife_s},
                             {"livemode", false},
                             {"metadata", given.metadata("metadata")},
                             {"mode", "payment"},
                             {"payment_intent", nullptr},
                             {"payment_status", "unpaid"},
                             {"status", "open"},
                             {"success_url", given.url("success_url")}});
  session["url"] = pages_ + "/pay/" + text_in(session, "id");
  vault_.save(session);
  vault_.add("wish", "wish", for_intent, text_in(session, "id"));
  plan("expire", session, kSessionLife_s * 1'000'000);
  return {200, session};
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
      for (const char* name : {"id", "object", "created", "name"}) {
        wish.erase(name);
      }
      intent = new_intent(session.at("amount_total").get<std::int64_t>(),
                          text_in(session, "currency"), wish, session_id);
      session["payment_intent"] = intent.at("id");
      vault_.save(session);
    }
    intent["payment_method"] = method;
    attempt(intent, nullptr);
    if (intent.at("status") == "requires_action") {
      return "/confirm/" + text_in(intent, "id");
    }
    session = vault_.get(session_id, "checkout.session");
  }
  if (session.at("status") != "complete") {
    return "/pay/" + session_id;
  }
  constexpr std::string_view kPlaceholder = "{CHECKOUT_SESSION_ID}";
  std::string url = text_in(session, "success_url");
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
  change(session, "complete",
         session.at("status") == "open" ? "checkout.session.completed"
         : has_failed                   ? "checkout.session.async_payment_failed"
                                        : "checkout.session.async_payment_succeeded");
  if (has_failed) {
    write("closed", session, session, "", 0);
  }
}

}  // namespace lottery::api
