// What protects an account beside its password. The ledger keeps it as a session of kRegistrar.
//
// The secret of a second factor is not stored. It follows from a salt and the lottery's secrets, so
// the ledger's log and `--log` do not give it away.
//
// The password is another session, and no write changes both. So recovery codes that were made with
// a password name it, and the one write that replaces the password also makes them void. Only a
// password that one of these codes has set leaves the others valid. In the same way the guard says,
// before a password is replaced, what is to become of it afterwards.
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
  std::string first_salt = {};      // from which `codes` follow, so that they can be shown again
  std::int64_t wrong_codes = 0;     // one-time codes, in a row
  std::int64_t locked_until_s = 0;  // Unix time before which no one-time code is tried
  std::vector<std::string> destinations = {};  // a hash of each that payouts may go to
  // The version of the password with which `codes` were made; 0: they were made without one.
  std::int64_t codes_password = 0;
  // A digest of each later password that one of `codes` has set, or is about to set.
  std::vector<std::string> recovered_passwords = {};
  std::string codes_key = {};  // of the form that has made `codes` from `first_salt`
  // The version of a password that is being set, and `salt` from then on; 0: none is.
  std::int64_t next_password = 0;
  std::string next_salt = {};
};
BOOST_DESCRIBE_STRUCT(Guard, (),
                      (salt, used_step, codes, first_salt, wrong_codes, locked_until_s,
                       destinations, codes_password, recovered_passwords, codes_key, next_password,
                       next_salt))

// Version 0 gives an empty one.
Guard guard_in(const SessionView& note);

// 32 hexadecimal digits.
std::string random_digits(env::Env& env);

// Makes a code of the first 20 `digits`, and returns it as people read it.
std::string add_recovery_code(Guard& guard, std::string_view digits);

// `password_version`: see Guard::codes_password.
void clear_recovery_codes(Guard& guard, std::int64_t password_version = 0);

// If the password of Guard::next_password has been set, undoes what was done with the old one in
// the meantime.
void follow_password(Guard& guard, std::int64_t password_version);

// A password as the ledger keeps it.
struct StoredPassword {
  std::int64_t version = 0;  // how many the account has had; 0: there is no such account
  std::string hash;
};

// Whether the codes work while the account has this password.
bool are_codes_valid(const Guard& guard, const StoredPassword& password);
// Keeps the codes valid if `next` replaces the password. REQUIRES: they are valid with the version
// before it.
void extend_codes_to(Guard& guard, const StoredPassword& next);

}  // namespace lottery
