// Which sign-ins have ended. A cookie proves that somebody has signed in, not that he has not
// signed out since. The ledger knows that, so it holds at every server and after a restart: the end
// of a sign-in is a session of its user (session_messages.h, protocol.h: kSignInsEnded). The
// version of one more session is his generation; a sign-in of an earlier one has ended.
//
// Limits: other servers than the one where somebody signs out believe his cookie for kTrust more,
// and for kTrustInSilence while the ledger does not answer.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "system/env/env.h"
#include "system/probe/threshold.h"
#include "system/rpc/http.h"

namespace lottery {

class Logins {
 public:
  static constexpr env::Duration kTrust = std::chrono::seconds(2);
  static inline const probe::Threshold<std::chrono::seconds> kTrustInSilence{
      "accounts.trust_in_silence_s", 60, {2, 4}};

  explicit Logins(env::Env& env) : env_(env) {}

  enum class State : std::uint8_t { open, ended, unknown };  // unknown: the ledger did not answer
  // `login`: the user, a dot, and what tells this sign-in from his others, with "-g" and its
  // generation unless that is 0. `api`: answers requests whose header x-user is true.
  env::awaitable<State> state(std::string login, rpc::HttpHandler api);
  // False when the ledger did not answer; then the sign-in may go on.
  env::awaitable<bool> end(std::string login, rpc::HttpHandler api);
  // Null, in both: the ledger did not answer. The second one returns the new generation.
  static env::awaitable<std::optional<std::int64_t>> generation(std::string user,
                                                                rpc::HttpHandler api);
  env::awaitable<std::optional<std::int64_t>> end_all(std::string user, rpc::HttpHandler api);

 private:
  static inline const probe::Threshold<std::size_t> kRemembered{
      "accounts.cached_sign_ins", 100'000, {1, 4}};

  struct Known {
    State state = State::unknown;
    env::Instant since{};
  };
  // What is known of the sign-in, if it was learned within `trust`.
  State known(const std::string& login, env::Duration trust) const;
  void remember(std::string login, State state, env::Instant since);

  env::Env& env_;
  std::map<std::string, Known> known_;
};

}  // namespace lottery
