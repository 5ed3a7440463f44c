// A payout to an account that the user has not named before needs the password, so that a stolen
// cookie cannot take a balance.
#include <algorithm>
#include <utility>

#include "system/lottery/accounts/answers.h"
#include "system/lottery/accounts/registry.h"
#include "system/lottery/protocol/sha256.h"
#include "system/rpc/parse.h"

namespace lottery {
namespace {

const probe::Threshold<std::size_t> kDestinationsKept{"accounts.destinations_kept", 10, {1, 2}};

// Removes the member, which the ledger must not see.
std::string take_secret(rpc::Json& body, const char* name) {
  const rpc::Json value = body.value(name, rpc::Json());
  body.erase(name);
  return value.is_string() ? value.get<std::string>() : "";
}

}  // namespace

Registry::Response Registry::pay_out(Asked asked, rpc::HttpRequest request) {
  rpc::Json body = rpc::try_parse(request.body);
  if (!body.is_object() || !body.value("account", rpc::Json()).is_string()) {
    co_return co_await asked.api(std::move(request));  // which says what is wrong with it
  }
  // A program that has just signed in has given the password, and need not send it again for the
  // first destination of an account. Forms always have the field.
  const bool has_just_given_it = !body.contains("password") && is_fresh(asked.login);
  asked.wish.password = take_secret(body, "password");
  asked.wish.code = take_secret(body, "code");
  request.body = body.dump();
  const std::string destination =
      hex_of(sha256(body.at("account").get<std::string>())).substr(0, 32);
  Guard guard;
  const rpc::HttpResponse read = co_await read_guard(asked, &guard);
  if (read.status != 200) {
    co_return read;
  }
  if (std::ranges::count(guard.destinations, destination) > 0) {
    co_return co_await asked.api(std::move(request));
  }
  if (!has_just_given_it || !guard.destinations.empty()) {
    if (asked.wish.password.empty()) {
      co_return registry_error(403, "password_needed",
                               "A payout to a new account needs your password.");
    }
    std::int64_t version = 0;
    const rpc::HttpResponse proof = co_await prove(asked, &guard, &version);
    if (proof.status != 200) {
      co_return proof;
    }
  }
  guard.destinations.insert(guard.destinations.begin(), destination);
  guard.destinations.resize(std::min(guard.destinations.size(), kDestinationsKept.get()));
  const Accounts::Outcome kept = co_await keep(asked, guard);
  if (kept != Accounts::Outcome::done) {
    co_return not_now();
  }
  co_return co_await asked.api(std::move(request));
}

}  // namespace lottery
