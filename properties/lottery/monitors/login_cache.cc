// S79: a sign-in is cached for two seconds, and longer only while the ledger is silent. S54 cannot
// tell why a server believes a sign-in, so it always allows the longer time.
//
// Oracle: what the ledger has told this process. Blind: whether that was true (S54).
#include "properties/lottery/monitors/monitor.h"
#include "system/lottery/accounts/tracepoints.h"

namespace properties {

class LoginCache final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override {
    if (const auto* looked = point.as<lottery::LoginLookedUp>()) {
      on_lookup(context, *looked);
    } else if (const auto* learned = point.as<lottery::LoginLearned>()) {
      Cache& cache = caches_.of(context.host);
      require(context,
              !learned->is_open || !cache.contains(learned->login) || cache[learned->login],
              "a sign-in that has ended stays so");
      if (std::ssize(cache) == threshold("accounts.cached_sign_ins")) {
        cache.clear();
      }
      cache[learned->login] =
          learned->is_open ? std::optional(context.now() - learned->age) : std::nullopt;
    } else if (const auto* ended = point.as<lottery::LoginsEnded>()) {
      for (auto& [login, asked_at] : caches_.of(context.host)) {
        const std::size_t mark = login.find("-g", ended->user.size());
        if (login.starts_with(ended->user + ".") &&
            (mark == std::string::npos ? 0 : std::stoll(login.substr(mark + 2))) <
                ended->generation) {
          asked_at.reset();
        }
      }
    }
  }

 private:
  // When the ledger was last asked about each sign-in. Null: it has ended.
  using Cache = std::map<std::string, std::optional<simnet::Duration>>;

  void on_lookup(const Context& context, const lottery::LoginLookedUp& looked) {
    const Cache& cache = caches_.of(context.host);
    const auto found = cache.find(looked.login);
    const std::chrono::seconds trust(
        looked.is_ledger_silent ? threshold("accounts.trust_in_silence_s") : 2);
    const bool has_ended = found != cache.end() && !found->second;
    const bool is_fresh = found != cache.end() && found->second > context.now() - trust;
    const std::string_view user = std::string_view(looked.login).substr(0, looked.login.find('.'));
    require(context, !looked.is_open || is_fresh, "a cached sign-in counts only while it is fresh",
            user);
    require(context, looked.is_known == (has_ended || is_fresh) && (looked.is_open || !is_fresh),
            "the cache answers what it has been told", user);
  }

  PerProcess<Cache> caches_;
};

template Checker make_property<LoginCache>(const SharedEvidence&);

}  // namespace properties
