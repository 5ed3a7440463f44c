#include "system/lottery/accounts/guard.h"

#include "system/lottery/protocol/sha256.h"
#include "system/rpc/codec.h"

namespace lottery {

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

}  // namespace lottery
