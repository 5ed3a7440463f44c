// Recovery codes follow from a salt in the guard, so the page that shows them can be loaded again,
// and a form that is sent twice gives the same ones.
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
  co_return with_view(
      {.codes_left = std::ssize(guard->codes), .codes = unused_codes(asked.wish.name, *guard)});
}

std::vector<std::string> Registry::unused_codes(const std::string& name, const Guard& guard) const {
  Guard first;
  first.first_salt = guard.first_salt;
  const std::vector<std::string> codes = add_first_codes(name, first);
  return first.codes == guard.codes ? codes : std::vector<std::string>();
}

Registry::Response Registry::renew_codes(Asked asked, Guard guard, std::int64_t password_version) {
  const AccountWish& wish = asked.wish;
  const std::string key = wish.salt.substr(0, 32);
  const auto codes_of_this_form = [&](const Guard& stored) {
    const bool is_same =
        !key.empty() && stored.codes_key == key && stored.codes_password == password_version;
    return is_same ? unused_codes(wish.name, stored) : std::vector<std::string>();
  };
  AccountView view{.codes = codes_of_this_form(guard)};
  if (!view.codes.empty()) {
    co_return with_view(view);
  }
  clear_recovery_codes(guard, password_version);
  guard.first_salt = nonce();
  guard.codes_key = key;
  view.codes = add_first_codes(wish.name, guard);
  const Accounts::Outcome stored = co_await keep(asked, guard);
  if (stored != Accounts::Outcome::done) {  // the other half of a double click may have come first
    const std::optional<Guard> other = co_await Accounts::guard(wish.name, asked.api);
    view.codes = codes_of_this_form(other.value_or(Guard()));
  }
  co_return view.codes.empty() ? not_now() : with_view(view);
}

}  // namespace lottery
