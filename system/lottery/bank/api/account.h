// A merchant's account at the bank: what each request, each step of a customer and the passing of
// time do to its objects. It has no network; the caller opens a transaction around each call.
// intents.cc has payment intents, sessions.cc the bank's own payment page, and afterwards.cc
// refunds, disputes, transfers and payouts.
//
// Errors everywhere: Invalid before anything has changed; store::Error.
#pragma once

#include <string>
#include <vector>

#include "system/lottery/bank/api/journal.h"
#include "system/lottery/bank/api/troubles.h"

namespace lottery::api {

// What a call has caused, for whoever commits it.
struct Effects {
  std::vector<JournalRow> rows;
  std::vector<Task> tasks;
};

// The tasks that need the network.
inline constexpr std::string_view kDeliver = "deliver";  // an event
inline constexpr std::string_view kForge = "forge";      // a success of an intent

class Account {
 public:
  // `pages`: the address under which customers reach the bank. `delivers`: events are sent.
  Account(Vault& vault, Journal& journal, Luck& luck, std::string pages, bool delivers)
      : vault_(vault),
        journal_(journal),
        luck_(luck),
        pages_(std::move(pages)),
        delivers_(delivers) {}

  // `key`: the request's idempotency key; may be empty.
  Answer post(const std::string& path, const Parameters& given, const std::string& key);
  // The customer pays on the page of a session, or answers his own bank about an intent. Both
  // return where his browser goes next.
  std::string pay_at(const std::string& session_id, const std::string& method);
  std::string authenticate(const std::string& intent_id, bool agrees);
  void carry_out(const Task& task);

  bool has_moved() const { return !effects_.rows.empty(); }  // since take_effects()
  Effects take_effects();

 private:
  Answer create_intent(const Parameters& given);
  Answer confirm_intent(Json intent, const Parameters& given);
  Answer cancel_intent(Json intent, const Parameters& given);
  Json new_intent(std::int64_t amount, const std::string& currency, const Json& members,
                  std::string_view session = {});
  // Tries the intent's payment method.
  Answer attempt(Json& intent, const Json& return_url);
  void ask_customer(Json& intent, const Json& return_url);
  void take_money(Json& intent);
  void succeed(Json& intent);
  void fail(Json& intent, const char* code, const char* message);
  void cancel(Json& intent, const Json& reason);
  void change(Json& object, const char* status, const char* event);

  Answer create_session(const Parameters& given);
  Answer expire(Json session);
  Json session_of(const Json& intent);  // null: it has none
  void tell_session(const Json& intent);

  Answer create_refund(const Parameters& given);
  void end_refund(Json refund, bool fails);
  void open_dispute(Json charge);
  void close_dispute(Json dispute);
  Answer create_transfer(const Parameters& given);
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
  const std::string pages_;
  const bool delivers_;
  std::string key_;  // of the request under way
  Effects effects_;
};

// Whether the name of a payment method has this word, in capitals or not: "declined".
bool has_word(std::string method, std::string_view word);
// Errors: Invalid when no card can be charged with it.
std::int64_t chargeable(std::int64_t amount, std::string_view parameter);

}  // namespace lottery::api
