// Customers and their payment methods. A method has its customer as its parent, and a hidden child
// `token` with the name of its test card.
#include "system/bank/account.h"

namespace bank {
namespace {

constexpr const char* kDefaultMethod = "invoice_settings[default_payment_method]";

void spend(Vault& vault, const Json& method) {
  Json token = vault.child_of(text_in(method, "id"), "token");
  token["is_spent"] = true;
  vault.save(token);
}

Answer declined(const Decline& why) {
  Answer answer = error_answer(402, "card_error", why.code, why.message);
  answer.body["error"]["decline_code"] = why.decline_code;
  return answer;
}

}  // namespace

Json Account::customer_in(const Parameters& given) {
  return given.text("customer").empty()
             ? Json()
             : vault_.get(given.text("customer"), "customer", "customer").at("id");
}

Answer Account::save_customer(Json customer, const Parameters& given) {
  const bool is_new = customer.is_null();
  given.allow("description email metadata[*] name phone preferred_locales[] source " +
              below("address", kAddress) + below("shipping", kShipping) + kDefaultMethod +
              (is_new ? " payment_method" : ""));
  if (const std::string email = given.text("email");
      !email.empty() && email.find('@') == email.npos) {
    throw Invalid("email_invalid", "email", "Invalid email address: " + email);
  }
  const std::string first = given.text("payment_method");
  if (const Decline* const why = TestCard(vault_, first).decline(); why && !why->can_be_attached) {
    return declined(*why);
  }
  if (given.has("source") && !is_test_name(given.text("source"))) {
    throw Invalid("resource_missing", "source",
                  "No such token: '" + given.text("source") + "'. Try tok_visa.");
  }
  if (is_new) {
    customer = vault_.add("cus", "customer",
                          {{"balance", 0},
                           {"default_source", nullptr},
                           {"invoice_settings", Json{{"default_payment_method", nullptr}}},
                           {"livemode", false}});
  }
  given.copy_into(customer,
                  "address description email metadata name phone preferred_locales shipping");
  if (given.has("source")) {
    customer["default_source"] = given.text("source");
  }
  Json method;
  if (!first.empty()) {
    method = is_test_name(first) && vault_.find(first).is_null()
                 ? new_method(first)
                 : vault_.get(first, "payment_method", "payment_method");
    attach(method, text_in(customer, "id"));
  }
  if (given.has(kDefaultMethod)) {
    const std::string id = given.text(kDefaultMethod);
    method = id.empty()    ? Json()
             : id == first ? method
                           : vault_.get(id, "payment_method", kDefaultMethod);
    if (!method.is_null() && method.at("customer") != customer.at("id")) {
      throw Invalid("", kDefaultMethod, "The PaymentMethod must be attached to this customer.");
    }
    customer["invoice_settings"]["default_payment_method"] =
        method.is_null() ? Json() : method.at("id");
  }
  vault_.save(customer);
  announce(is_new ? "customer.created" : "customer.updated", customer);
  return {200, customer};
}

Answer Account::delete_customer(Json customer, const Parameters& given) {
  given.allow("");
  for (Json method;
       !(method = vault_.child_of(text_in(customer, "id"), "payment_method")).is_null();) {
    detach_method(method, given);
  }
  announce("customer.deleted", customer);
  const Json rest{{"id", customer.at("id")}, {"object", "customer"}, {"deleted", true}};
  vault_.save(rest);
  return {200, rest};
}

Json Account::new_method(const std::string& name) {
  Json method = vault_.add("pm", "payment_method", TestCard(vault_, name).members());
  vault_.add("token", "token", {{"name", name}}, text_in(method, "id"));
  return method;
}

Answer Account::save_method(Json method, const Parameters& given) {
  given.allow(below("billing_details", "email name phone " + below("address", kAddress)) +
              "metadata[*]" + (method.is_null() ? " type card[token]" : ""));
  if (method.is_null()) {
    given.required("type");
    given.choice("type", "card");
    const std::string token = given.required("card[token]");
    if (!token.starts_with("tok_")) {
      throw Invalid("resource_missing", "card[token]",
                    "No such token: '" + token + "'. Try tok_visa.");
    }
    method = new_method(token);
  }
  given.copy_into(method, "billing_details metadata");
  vault_.save(method);
  return {200, method};
}

void Account::attach(Json& method, const std::string& customer) {
  if (method.at("customer") == customer) {
    return;
  }
  if (!method.at("customer").is_null() ||
      vault_.child_of(text_in(method, "id"), "token").contains("is_spent")) {
    throw Invalid(
        "", "payment_method",
        "This PaymentMethod has another customer, was detached, or was used without one.");
  }
  method["customer"] = customer;
  vault_.save(method);
  vault_.set_parent(text_in(method, "id"), customer);
  announce("payment_method.attached", method);
}

Answer Account::attach_method(Json method, const Parameters& given) {
  given.allow("customer");
  given.required("customer");
  const std::string customer = customer_in(given);
  const Decline* const why = TestCard(vault_, text_in(method, "id")).decline();
  if (why != nullptr && !why->can_be_attached) {
    return declined(*why);
  }
  attach(method, customer);
  return {200, method};
}

Answer Account::detach_method(Json method, const Parameters& given) {
  given.allow("");
  Json customer = vault_.find(text_in(method, "customer"));
  if (customer.is_null()) {
    throw Invalid("", "", "This PaymentMethod is not attached to a customer.");
  }
  if (Json& usual = customer["invoice_settings"]["default_payment_method"];
      usual == method.at("id")) {
    usual = nullptr;
    vault_.save(customer);
  }
  method["customer"] = nullptr;
  vault_.save(method);
  vault_.set_parent(text_in(method, "id"), "");
  spend(vault_, method);
  announce("payment_method.detached", method);
  return {200, method};
}

void Account::keep_or_spend_method(Json& intent) {
  Json method = vault_.find(text_in(intent, "payment_method"), "payment_method");
  if (!text_in(intent, "setup_future_usage").empty() && !text_in(intent, "customer").empty()) {
    method = method.is_null() ? new_method(text_in(intent, "payment_method")) : method;
    intent["payment_method"] = method.at("id");
    if (method.at("customer").is_null() &&
        !vault_.child_of(text_in(method, "id"), "token").contains("is_spent")) {
      attach(method, text_in(intent, "customer"));
    }
  } else if (!method.is_null() && method.at("customer").is_null()) {
    spend(vault_, method);
  }
}

}  // namespace bank
