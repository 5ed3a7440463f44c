// The simulated staff who decide who may buy. They sign in as a manager and use the routes of the
// back office (payments/desk.h): they block users, check identities, stop sales, and undo each of
// these after a few seconds. Somebody without a role tries the same.
#pragma once

#include <string>
#include <vector>

#include "system/traffic/callers.h"

namespace lottery {

class Warden {
 public:
  // `apps`: the HTTP ports of the app servers. `users`: their names.
  Warden(env::Env& env, const std::vector<env::Endpoint>& apps, std::vector<std::string> users);

  // Never returns.
  env::awaitable<void> work();

 private:
  // Until it is answered. An empty `user`: at the port for operators.
  env::awaitable<int> insist(std::string user, std::string deed, std::string body);
  env::awaitable<void> mark(std::string user, std::string mark, bool is_set);
  env::awaitable<void> rule(std::string rule, std::int64_t value);

  env::Env& env_;
  traffic::HttpCaller apps_;
  traffic::HttpCaller desks_;
  const std::vector<std::string> users_;
  std::int64_t requests_ = 0;
};

}  // namespace lottery
