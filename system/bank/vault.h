// All that the bank keeps, in the database payments.db: the objects of its API, the answers under
// idempotency keys, and what it has yet to do.
//
// Keys and tasks count the time for which the bank has run, and not that of the clock. So a key is
// kept at least as long as promised, whatever the clock does.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "system/bank/parameters.h"
#include "system/store/migration.h"

namespace bank {

struct KeptAnswer {
  std::string request;  // a hash of its path and parameters
  int status = 0;
  std::string body;
};

// Something that happens later to the object `id`.
struct Task {
  std::int64_t number = 0;
  std::int64_t due_us = 0;  // of Vault::ran_us()
  std::string what;
  std::string id;
};

// Which objects of one kind a list has, the newest first.
struct Choice {
  std::string kind;
  std::optional<std::string> parent = {};
  std::int64_t older_than = INT64_MAX;  // numbers of objects
  std::int64_t newer_than = 0;
  bool from_oldest = false;  // the other order
  std::int64_t made_until_us = INT64_MAX;
};

// Errors everywhere: store::Error.
class Vault {
 public:
  // `seed`: the ids of objects follow from it.
  Vault(env::Env& env, const env::DatabaseFile& file, std::uint64_t seed);

  store::Database& database() { return database_; }
  std::int64_t ran_us() const;
  std::int64_t now_s() const;  // Unix time
  void note_time();            // in each transaction

  // Objects and keys belong to one account: the merchant's own, whose name is empty, or a connected
  // one (the header Stripe-Account). All functions below see only those of the chosen one. Choose
  // it again after each suspension.
  void choose_account(std::string account) { account_ = std::move(account); }
  const std::string& account() const { return account_; }
  std::string account_of(std::string_view id);

  // An object with `id`, `object` and `created`, and then `members`. It is stored.
  Json add(std::string_view prefix, std::string_view kind, const Json& members,
           std::string_view parent = {});
  void save(const Json& object);
  void set_parent(std::string_view id, std::string_view parent);
  std::string parent_of(std::string_view id);
  Json child_of(std::string parent, std::string kind);  // the newest; null: there is none
  // Null when there is none. An empty `kind`: of any.
  Json find(std::string_view id, std::string_view kind = {});
  // Errors: Invalid, which names the parameter, when there is none.
  Json get(const std::string& id, std::string_view kind, std::string_view parameter = "id");
  std::int64_t number_of(std::string_view id);
  // No list has the object for so long.
  void hide(std::string_view id, std::int64_t for_us);
  bool is_hidden(std::string_view id);
  // Its rows have the object's JSON.
  store::Query choose(const Choice& choice);

  std::optional<KeptAnswer> answer_under(std::string_view key, std::int64_t kept_us);
  void keep(std::string_view key, const KeptAnswer& answer);

  Task plan(std::string what, std::string id, std::int64_t after_us);
  void strike(const Task& task);
  std::vector<Task> tasks();

 private:
  // As it is stored, which is with the name of a connected account before it.
  std::string in_account(std::string_view kind_or_key) const;

  std::string account_;
  env::Env& env_;
  store::Database database_;
  const std::uint64_t seed_;
  const env::Instant started_;
  std::int64_t ran_before_us_ = 0;
  std::map<std::string, std::int64_t, std::less<>> hidden_until_us_;  // a restart shows all
};

// The member of an object as text; empty when it is null or missing.
std::string text_in(const Json& object, const char* name);

}  // namespace bank
