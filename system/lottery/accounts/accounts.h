// What the ledger keeps of an account, as sessions (session_messages.h) of the user kRegistrar,
// whose name no person can have: the hash of the password, and the Guard. Only one first version is
// ever stored, so a name is given away once, whichever server is asked.
#pragma once

#include <boost/describe.hpp>
#include <optional>
#include <string>
#include <vector>

#include "system/lottery/accounts/guard.h"
#include "system/lottery/protocol/session_messages.h"
#include "system/rpc/http.h"

namespace lottery {

// Turns passwords into texts that may be stored, and compares them. Both take a while.
class Passwords {
 public:
  virtual ~Passwords() = default;
  // Empty when too many wait already.
  virtual env::awaitable<std::string> hash(std::string password) = 0;
  // `hash`: empty when there is no such account. No value when too many wait already.
  virtual env::awaitable<std::optional<bool>> matches(std::string password, std::string hash) = 0;
};

// `api`, everywhere: answers requests whose header x-user is true.
class Accounts {
 public:
  explicit Accounts(Passwords& passwords) : passwords_(passwords) {}

  enum class Outcome : std::uint8_t { done, taken, refused, unavailable };
  env::awaitable<Outcome> create(std::string name, std::string password, rpc::HttpHandler api);
  // refused: there is no such account, or it has another password. `version`: see below.
  env::awaitable<Outcome> check(std::string name, std::string password, rpc::HttpHandler api,
                                std::int64_t* version);
  // Replaces the password of this version. taken: it has been replaced already.
  env::awaitable<Outcome> change(std::string name, std::string password, std::int64_t version,
                                 rpc::HttpHandler api);

  // The two steps of change(). The hash is empty when too many wait already.
  env::awaitable<std::string> hash(const std::string& password);
  static env::awaitable<Outcome> store(std::string name, StoredPassword next, rpc::HttpHandler api);

  // Null: the ledger has not answered.
  static env::awaitable<std::optional<StoredPassword>> password(std::string name,
                                                                rpc::HttpHandler api);
  // How many passwords the account has had; 0: there is no such account. Null: the ledger has not
  // answered.
  static env::awaitable<std::optional<std::int64_t>> version(std::string name,
                                                             rpc::HttpHandler api);

  // Null: the ledger has not answered.
  static env::awaitable<std::optional<Guard>> guard(std::string name, rpc::HttpHandler api);
  // taken: somebody has changed it since it was read. `nonce` differs from call to call, so that
  // of two equal changes only one succeeds.
  static env::awaitable<Outcome> keep(std::string name, Guard guard, std::string nonce,
                                      rpc::HttpHandler api);

 private:
  Passwords& passwords_;
};

}  // namespace lottery
