// The older requests that charge a card in one step, under /v1/charges. Each such charge has an
// intent behind it, so that refunds, disputes and the journal treat it like any other.
#include "system/bank/account.h"
#include "system/bank/currencies.h"

namespace bank {

Answer Account::create_charge(Json /*none*/, const Parameters& given) {
  given.allow("amount capture currency customer source " + kAboutIntent);
  const std::string currency = given.currency("currency");
  Json members{{"amount", chargeable(given.integer("amount"), currency, "amount")},
               {"currency", currency}};
  describe_intent(members, given);
  const std::string usual = text_in(vault_.find(text_in(members, "customer")), "default_source");
  const std::string source =
      given.has("source") || usual.empty() ? given.required("source") : usual;
  if (!is_test_name(source)) {
    throw Invalid("resource_missing", "source", "No such token: '" + source + "'. Try tok_visa.");
  }
  const bool captures = !given.has("capture") || given.is_true("capture");
  members["capture_method"] = captures ? "automatic" : "manual";
  members["payment_method"] = source;
  check_method(members);
  Json intent = new_intent(members);
  const TestCard card(vault_, source);
  if (card.decline() != nullptr || card.wants_authentication()) {
    Answer declined = attempt(intent, {.is_away = true});
    declined.body["error"].erase("payment_intent");
    return declined;
  }
  if (captures) {
    succeed(intent, intent.at("amount").get<std::int64_t>());
  } else {
    authorise(intent);
  }
  return {.status = 200, .body = vault_.find(text_in(intent, "latest_charge"))};
}

Answer Account::update_charge(Json charge, const Parameters& given) {
  given.allow("description metadata[*] receipt_email transfer_group " +
              below("shipping", kShipping));
  given.copy_into(charge, "description metadata receipt_email shipping transfer_group");
  vault_.save(charge);
  announce("charge.updated", charge);
  return {.status = 200, .body = std::move(charge)};
}

Answer Account::capture_charge(Json charge, const Parameters& given) {
  given.allow("amount");
  if (charge.at("captured") == true) {
    return error_answer(400, "invalid_request_error", "charge_already_captured",
                        "The charge has been captured already.");
  }
  const Parameters of_intent(
      given.has("amount") ? "amount_to_capture=" + std::to_string(given.integer("amount")) : "");
  Answer answer = capture_intent(vault_.find(text_in(charge, "payment_intent")), of_intent);
  if (answer.status == 200) {
    charge = vault_.find(text_in(charge, "id"));
    answer.body = std::move(charge);
  }
  return answer;
}

}  // namespace bank
