// A merchant's account at the bank: what each request, each step of a customer and the passing of
// time do to its objects. It has no network; the caller opens a transaction around each call.
// intents.cc has the requests about payment intents, charges.cc their attempts to pay, sessions.cc
// the bank's own payment page, direct_charges.cc, customers.cc, products.cc and setup_intents.cc
// those, and afterwards.cc refunds, disputes, transfers and payouts.
//
// Errors everywhere: Invalid before anything has changed; store::Error.
#pragma once

#include <string>
#include <vector>

#include "system/bank/journal.h"
#include "system/bank/test_cards.h"
#include "system/bank/troubles.h"

namespace bank {

// What a call has caused, for whoever commits it.
struct Effects {
  std::vector<JournalRow> rows;
  std::vector<Task> tasks;
};

// The tasks that need the network.
inline constexpr std::string_view kDeliver = "deliver";  // an event
inline constexpr std::string_view kForge = "forge";      // a success of an intent

struct AccountOptions {
  std::string pages;      // the address under which customers reach the bank
  bool delivers = false;  // events
  std::string api_version;
  std::optional<std::int64_t> funds;  // see BankOptions, also for the next two
  bool has_brief_answers = true;
  std::vector<std::string> event_types = {};
};

class Account {
 public:
  Account(Vault& vault, Journal& journal, Luck& luck, AccountOptions options)
      : vault_(vault), journal_(journal), luck_(luck), options_(std::move(options)) {}

  // `path`: of a DELETE, with "DELETE " before it. `key`: the request's idempotency key; may be
  // empty.
  Answer post(const std::string& path, const Parameters& given, const std::string& key);
  Json balance();
  // The customer pays on the page of a session, or answers his own bank about an intent. Both
  // return where his browser goes next.
  std::string pay_at(const std::string& session_id, const std::string& method);
  std::string authenticate(const std::string& intent_id, bool agrees);
  void carry_out(const Task& task);

  bool has_moved() const { return !effects_.rows.empty(); }  // since take_effects()
  Effects take_effects();

 private:
  // How the customer takes part in an attempt to pay.
  struct Presence {
    Json return_url = {};
    bool is_away = false;  // so it fails where they would have to confirm
    bool uses_sdk = false;
  };

  // The routes. The object is that whose id is in the path.
  Answer create_intent(Json, const Parameters& given);
  Answer update_intent(Json intent, const Parameters& given);
  Answer confirm_intent(Json intent, const Parameters& given);
  Answer capture_intent(Json intent, const Parameters& given);
  Answer cancel_intent(Json intent, const Parameters& given);
  Answer create_charge(Json, const Parameters& given);
  Answer update_charge(Json charge, const Parameters& given);
  Answer capture_charge(Json charge, const Parameters& given);
  Answer create_setup(Json, const Parameters& given);
  Answer update_setup(Json setup, const Parameters& given);
  Answer confirm_setup(Json setup, const Parameters& given);
  Answer cancel_setup(Json setup, const Parameters& given);
  Answer create_session(Json, const Parameters& given);
  Answer expire_session(Json session, const Parameters& given);
  Answer create_refund(Json, const Parameters& given);
  Answer create_transfer(Json, const Parameters& given);
  Answer save_customer(Json customer, const Parameters& given);  // null: a new one
  Answer delete_customer(Json customer, const Parameters& given);
  Answer save_method(Json method, const Parameters& given);
  Answer attach_method(Json method, const Parameters& given);
  Answer detach_method(Json method, const Parameters& given);
  Answer save_product(Json product, const Parameters& given);
  Answer save_price(Json price, const Parameters& given);

  void store_tolerated(const Parameters& given, Answer& answer);

  // Sets what creating, updating and confirming an intent have in common. `prefix`: of the
  // parameters.
  void describe_intent(Json& intent, const Parameters& given, const std::string& prefix = {});
  Json new_intent(const Json& members, std::string_view session = {});
  Answer confirm(Json& intent, const Parameters& given);
  // Tries the intent's payment method.
  Answer attempt(Json& intent, const Presence& presence);
  void check_method(const Json& intent);
  void ask_customer(Json& intent, const Presence& presence);
  // The `return_url` of either kind of intent, with what the shop is told there.
  std::string way_back(const std::string& return_url, const Json& intent, bool has_agreed) const;
  void take_money(Json& intent);
  Json new_charge(Json& intent);
  Json details_of_charge(const Json& intent);
  void authorise(Json& intent);
  void succeed(Json& intent, std::int64_t amount);
  void fail(Json& intent, const Decline& why);
  void cancel(Json& intent, const Json& reason);
  void change(Json& object, const char* status, const char* event);

  void describe_setup(Json& setup, const Parameters& given);
  Answer attempt_setup(Json& setup, const Parameters& given);
  void save_card(Json& setup);
  void fail_setup(Json& setup, const Decline& why);
  std::string authenticate_setup(Json setup, bool agrees);

  Json customer_in(const Parameters& given);  // its id; null: none is given
  Json new_method(const std::string& name);
  void attach(Json& method, const std::string& customer);
  void keep_or_spend_method(Json& intent);

  Json new_product(const Parameters& given, const std::string& prefix);
  Json new_price(const Parameters& given, const std::string& prefix, const Json& product);
  Json line_items_in(const Parameters& given);
  Answer expire(Json session);
  Json session_of(const Json& intent);  // null: it has none
  void tell_session(const Json& intent);

  void end_refund(Json refund, bool fails);
  void open_dispute(Json charge);
  void close_dispute(Json dispute);
  std::map<std::string, std::vector<Json>> unpaid_rows();  // by currency
  void pay_out();

  // Adds a balance transaction, and returns its id. `amount`: with its sign.
  std::string book(const char* type, const char* category, const Json& source, std::int64_t amount,
                   std::int64_t fee);
  void write(const char* kind, const Json& of, const Json& object, std::string movement,
             std::int64_t amount);
  void announce(const char* type, const Json& object);
  void plan(std::string_view what, const Json& object, std::int64_t after_us);

  Vault& vault_;
  Journal& journal_;
  Luck& luck_;
  const AccountOptions options_;
  std::string key_;  // of the request under way
  Effects effects_;
};

// For Parameters::allow(): what describes an intent, also below `payment_intent_data`.
inline const std::string kAboutIntent =
    "capture_method description metadata[*] receipt_email setup_future_usage statement_descriptor "
    "statement_descriptor_suffix transfer_group application_fee_amount on_behalf_of "
    "transfer_data[amount] transfer_data[destination] " +
    below("shipping", kShipping);
inline constexpr const char* kMethodTypes =
    " payment_method_types[] allowed_payment_method_types[] ";
// ... and what names the payment method of a payment intent or a setup intent.
inline const std::string kOfMethod =
    std::string(kMethodTypes) +
    "payment_method payment_method_configuration payment_method_data[type] "
    "payment_method_data[card][token] payment_method_options[card][request_three_d_secure] ";

// Null when the request names none.
Json method_in(const Parameters& given);
// For both kinds of intents. `deed`: what cannot be done, such as "canceled".
Answer unexpected_state(const Json& intent, const std::string& deed);
const char* status_before_attempt(const Json& intent);

}  // namespace bank
