// Who is who. It stands in front of the API, answers the routes about accounts, and lets a request
// speak for a user only with a sign-in of his, in the header x-login. That is the text of his
// cookie.
//
//   POST /v1/accounts/...  with an AccountWish; the answer is an AccountView or an ErrorView
//     sign-up      name, password
//     sign-in      name, password, and the code if he has a second factor
//     recover      name, a recovery code, new_password; the second factor is turned off
//   ... and with a sign-in:
//     who          nothing
//     first-codes  nothing; for a while after a sign-up the answer has its recovery codes
//     guard        the salt of an earlier offer, or nothing; the answer offers a second factor
//     sign-out, sign-out-all
//     password     password, new_password
//     codes        password, and a key as salt; ten new recovery codes, the same for one key
//     factor       password, the salt of the offer, and its code
//     no-factor    password
//
// Who has a second factor gives its code with each password. A new password or factor ends all his
// sign-ins, and the answer has a new one. Routes of staff need a sign-in with a second factor.
// POST /v1/payouts to a new destination needs `password`, and `code`, in its body.
#pragma once

#include <boost/describe.hpp>
#include <string>
#include <vector>

#include "system/crypto/signer.h"
#include "system/lottery/accounts/accounts.h"
#include "system/lottery/accounts/attempts.h"
#include "system/lottery/accounts/logins.h"
#include "system/probe/threshold.h"

namespace lottery {

struct AccountWish {
  std::string name;
  std::string password;
  std::string new_password;
  std::string code;
  std::string salt;
};
BOOST_DESCRIBE_STRUCT(AccountWish, (), (name, password, new_password, code, salt))

struct AccountView {
  std::string login = {};  // a new one
  bool has_factor = false;
  std::int64_t codes_left = 0;
  std::vector<std::string> codes = {};
  std::string salt = {};
  std::string secret = {};  // in base 32
};
BOOST_DESCRIBE_STRUCT(AccountView, (), (login, has_factor, codes_left, codes, salt, secret))

inline const probe::Threshold<std::int64_t> kSignedIn_s{
    "accounts.signed_in_s", 30 * 24 * 3600, {20, 60}};

// The error of a request that has changed the account and may have ended its sign-ins, but gives no
// new one.
inline constexpr const char* kPartlyDone = "partly_done";

struct RegistryOptions {
  std::string login_secret;
  std::string factor_secret;    // must outlast a restore
  bool trusts_callers = false;  // a request without a sign-in may speak for anybody
};

class Registry {
 public:
  // Ownership: `env` and `passwords` outlive it.
  Registry(env::Env& env, const RegistryOptions& options, Passwords& passwords);

  // `api`: answers requests whose header x-user is true.
  env::awaitable<rpc::HttpResponse> answer(rpc::HttpRequest request, rpc::HttpHandler api);

 private:
  static inline const probe::Threshold<int> kRecoveryCodes{"accounts.recovery_codes", 10, {1, 2}};
  static inline const probe::Threshold<std::int64_t> kFresh_s{"accounts.fresh_s", 300, {1, 4}};

  using Response = env::awaitable<rpc::HttpResponse>;
  struct Asked {
    std::string deed;
    AccountWish wish;   // its name is that of the user, if he has signed in
    std::string login;  // without its signature
    rpc::HttpHandler api;
  };

  // Empty unless we have signed it for this user, and it has not run out.
  std::string login_in(const rpc::HttpRequest& request) const;
  // Whether it was given out less than kFresh_s ago.
  bool is_fresh(const std::string& login) const;
  rpc::HttpResponse welcome(const Asked& asked, std::int64_t generation, bool has_factor);
  std::int64_t now_s() const;
  std::string nonce();
  std::string secret_of(const std::string& name, const std::string& salt) const;

  Response sign_up(Asked asked);
  Response sign_in(Asked asked);
  Response recover(Asked asked);
  Response look_after(Asked asked);
  // 200: `guard` is set. 401: it has completed a change of the password that was interrupted.
  Response read_guard(Asked asked, Guard* guard);
  Response change(Asked asked);
  // `version`: of the new password. `wanted`: the guard that is to go with it.
  Response shut_out_old_password(Asked asked, std::int64_t version, Guard wanted);
  // Ends all sign-ins of the user, and gives a new one unless the password of this version has been
  // replaced.
  Response begin_anew(Asked asked, std::int64_t version, bool has_factor);
  // Checks password and code, and reads `guard` and the password's `version`. Status 200: they are
  // right.
  Response prove(Asked asked, Guard* guard, std::int64_t* version);
  // Whether it is the code of a step near now that is later than all that he has used.
  bool takes_code(const AccountWish& wish, Guard& guard) const;
  void count_code(Guard& guard, bool is_right) const;
  env::awaitable<Accounts::Outcome> keep(const Asked& asked, const Guard& guard) {
    return Accounts::keep(asked.wish.name, guard, nonce(), asked.api);
  }
  // first_codes.cc
  std::vector<std::string> add_first_codes(const std::string& name, Guard& guard) const;
  env::awaitable<void> make_first_codes(Asked asked);
  Response show_first_codes(Asked asked);
  // Those that follow from its salt. Empty: one was used, or they were replaced.
  std::vector<std::string> unused_codes(const std::string& name, const Guard& guard) const;
  Response renew_codes(Asked asked, Guard guard, std::int64_t password_version);
  // destinations.cc
  Response pay_out(Asked asked, rpc::HttpRequest request);

  env::Env& env_;
  const bool trusts_callers_;
  const crypto::Signer logins_signer_;
  const crypto::Signer factors_signer_;
  Accounts accounts_;
  Logins logins_;
  Attempts attempts_;
};

}  // namespace lottery
