#include "system/lottery/accounts/guard.h"

#include <algorithm>
#include <utility>

#include "system/lottery/protocol/sha256.h"
#include "system/rpc/codec.h"

namespace lottery {
namespace {

// Tries of a recovery that may be under way at once.
constexpr std::size_t kRecoveredPasswordsKept = 8;

std::string digest_of_password(const StoredPassword& password) {
  return hex_of(sha256(std::to_string(password.version) + " " + password.hash)).substr(0, 32);
}

}  // namespace

Guard guard_in(const SessionView& note) {
  Guard guard = note.version == 0 ? Guard() : rpc::decode_known<Guard>(note.data);
  guard.version = note.version;
  return guard;
}

std::string random_digits(env::Env& env) {
  // Two statements, because compilers evaluate operands in different orders.
  const std::string low = std::to_string(env.random("site.key"));
  const std::string bits = std::to_string(env.random("site.key")) + " " + low;
  return hex_of(sha256(bits)).substr(0, 32);
}

std::string add_recovery_code(Guard& guard, std::string_view digits) {
  const std::string code(digits.substr(0, 20));
  guard.codes.push_back(hex_of(sha256(code)));
  return code.substr(0, 5) + "-" + code.substr(5, 5) + "-" + code.substr(10, 5) + "-" +
         code.substr(15);
}

void clear_recovery_codes(Guard& guard, std::int64_t password_version) {
  guard.codes.clear();
  guard.codes_password = password_version;
  guard.recovered_passwords.clear();
}

void follow_password(Guard& guard, std::int64_t password_version) {
  if (guard.next_password != 0 && password_version >= guard.next_password) {
    guard.salt = std::exchange(guard.next_salt, "");
    guard.destinations.clear();
    guard.next_password = 0;
  }
}

// The guard may name a later password, because it is read after this one.
bool are_codes_valid(const Guard& guard, const StoredPassword& password) {
  return guard.codes_password == 0 || guard.codes_password >= password.version ||
         std::ranges::count(guard.recovered_passwords, digest_of_password(password)) > 0;
}

void extend_codes_to(Guard& guard, const StoredPassword& next) {
  if (guard.codes_password == 0) {
    return;
  }
  guard.codes_password = std::max(guard.codes_password, next.version - 1);
  if (guard.recovered_passwords.size() >= kRecoveredPasswordsKept) {
    guard.recovered_passwords.erase(guard.recovered_passwords.begin());
  }
  guard.recovered_passwords.push_back(digest_of_password(next));
}

}  // namespace lottery
