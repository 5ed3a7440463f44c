// What the registry shows to monitors about lockouts and about its cache of sign-ins.
#pragma once

#include <string>

#include "system/env/time.h"
#include "system/probe/tracepoint.h"

namespace lottery {

struct ProofJudged {  // a password with its second factor, or a recovery code
  const std::string& name;
  bool is_right = false;
};
struct LockoutChecked {
  const std::string& name;
  bool may_try = false;
};

struct LoginLookedUp {  // in the cache
  const std::string& login;
  bool is_ledger_silent = false;
  bool is_known = false;
  bool is_open = false;
};
struct LoginLearned {  // from the ledger
  const std::string& login;
  bool is_open = false;
  env::Duration age{};  // of the question
};
struct LoginsEnded {
  const std::string& user;
  std::int64_t generation = 0;  // the first that is still valid
};

}  // namespace lottery
