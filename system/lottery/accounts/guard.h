// What protects an account beside its password. The ledger keeps it as a session of kRegistrar.
//
// The secret of a second factor is not stored. It follows from a salt and the lottery's secrets, so
// the ledger's log and `--log` do not give it away.
#pragma once

#include <boost/describe.hpp>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "system/env/env.h"
#include "system/lottery/protocol/session_messages.h"

namespace lottery {

inline constexpr std::string_view kGuardNote = "guard-";  // the account's name follows

struct Guard {
  static constexpr std::size_t kFirstMembers = 3;
  std::string salt;  // from which the secret of the second factor follows; empty: there is none
  std::int64_t used_step = 0;       // of the latest one-time code
  std::vector<std::string> codes;   // a hash of each recovery code that is left
  std::int64_t version = 0;         // of the session, as it was read
  std::string first_salt = {};      // from which the recovery codes of the sign-up follow
  std::int64_t wrong_codes = 0;     // one-time codes, in a row
  std::int64_t locked_until_s = 0;  // Unix time before which no one-time code is tried
  std::vector<std::string> destinations = {};  // a hash of each that payouts may go to
};
BOOST_DESCRIBE_STRUCT(Guard, (),
                      (salt, used_step, codes, first_salt, wrong_codes, locked_until_s,
                       destinations))

// Version 0 gives an empty one.
Guard guard_in(const SessionView& note);

// 32 hexadecimal digits.
std::string random_digits(env::Env& env);

// Makes a code of the first 20 `digits`, and returns it as people read it.
std::string add_recovery_code(Guard& guard, std::string_view digits);

}  // namespace lottery
