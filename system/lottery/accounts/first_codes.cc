// The recovery codes that a sign-up gives. They follow from a salt in the guard, so the page that
// shows them can be loaded again, and a sign-up that is sent twice gives the same ones.

#include "system/lottery/accounts/answers.h"
#include "system/lottery/accounts/registry.h"
#include "system/lottery/protocol/sha256.h"

namespace lottery {

std::vector<std::string> Registry::add_first_codes(const std::string& name, Guard& guard) const {
  std::vector<std::string> codes;
  const std::string origin = "first code " + name + " " + guard.first_salt + " ";
  for (int i = 0; i < kRecoveryCodes; ++i) {
    codes.push_back(
        add_recovery_code(guard, hex_of(sha256(factors_signer_.sign(origin + std::to_string(i))))));
  }
  return codes;
}

// If the write fails, the account has none, and its pages say so.
env::awaitable<void> Registry::make_first_codes(Asked asked) {
  Guard guard;
  guard.first_salt = nonce();
  add_first_codes(asked.wish.name, guard);
  co_await Accounts::keep(asked.wish.name, guard, guard.first_salt, asked.api);
}

Registry::Response Registry::show_first_codes(Asked asked) {
  const std::optional<Guard> guard = co_await Accounts::guard(asked.wish.name, asked.api);
  if (!guard) {
    co_return not_now();
  }
  Guard first;
  first.first_salt = guard->first_salt;
  AccountView view;
  view.codes = add_first_codes(asked.wish.name, first);
  view.codes_left = std::ssize(guard->codes);
  if (first.codes != guard->codes) {  // they were used or replaced
    view.codes.clear();
  }
  co_return with_view(view);
}

}  // namespace lottery
