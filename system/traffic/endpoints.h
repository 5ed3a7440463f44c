// The servers that can do one job, and which to ask first.
//
// Decisions:
// - Two choices, not the least loaded of all. Callers that all look for the least loaded server
//   find the same one (Mitzenmacher, "The Power of Two Choices in Randomized Load Balancing",
//   2001).
// - A server that does not answer in time is not taken out. The scenario `metastable` tests this.
// - Health is checked only where it is unknown. A server that answers its calls is well.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "system/env/env.h"
#include "system/traffic/outliers.h"
#include "system/traffic/retry_budget.h"

namespace traffic {

enum class Spread {
  by_key,       // a key stays with its server while that can be reached
  by_distance,  // the same, but a server that keeps failing rests longer each time, up to 30 s
  by_load,      // a key stays with its server while that is well and has not much more to do than
                // another one
};

struct Target {
  env::Endpoint endpoint;
  int tier = 0;        // those of a lower tier are asked first
  bool spare = false;  // is asked only while use_spares() names it
};

class Endpoints {
 public:
  // With Spread::by_load it emits the events of events.h.
  Endpoints(env::Env& env, std::vector<Target> targets, Spread spread = Spread::by_key);

  std::size_t size() const { return entries_.size(); }
  const env::Endpoint& operator[](std::size_t server) const {
    return entries_[server].target.endpoint;
  }

  // All servers that may be asked, the best first: those that rest come last, before them those
  // that are ejected (outliers.h), then lower tiers come first, then the key decides. By load, the
  // first server gives its place to the next one when it has more than twice as many calls under
  // way, and some more. Callers with one key stay with one server, and a server that is added or
  // lost moves only the keys that it gains or had (rendezvous hashing, Thaler and Ravishankar
  // 1998).
  std::vector<std::size_t> order(std::string_view key) const;

  // For a second the server comes after all others; longer each time, up to 7.5 s, when that
  // happens again soon.
  void rest(std::size_t server);

  // A call of the server begins; `choice` counts the servers that were asked, from 1.
  void begin(std::size_t server, std::size_t choice, std::string_view key);
  // It is over. A server that could not be reached or did not answer rests.
  enum class Result : std::uint8_t { answered, no_answer, not_reached };
  void end(std::size_t server, Result result);

  // Whether another server is asked when one declines. Users have to wait instead: the other edges
  // pass their requests on to the same servers.
  bool spreads_what_is_declined() const { return spread_ == Spread::by_load; }
  // Whether a call that another server did not answer may be repeated here (retry_budget.h).
  bool may_repeat();

  // The next two are for health checks (health_checks.h). `failed` is called with each server that
  // cannot be reached and was well until then. The server rests until returned() is called. A
  // server that only does not answer may have too much to do; if it were taken out, the others
  // would soon have too much to do as well, one after the other.
  void watch(std::function<void(std::size_t)> failed) { failed_ = std::move(failed); }
  // Whether the server may be asked at all.
  bool in_use(std::size_t server) const { return entries_[server].in_use; }
  // The spares that may be asked from now on, by host. A new one has to show first that it is well.
  void use_spares(const std::vector<std::string>& hosts);
  // The server is well again. For ten seconds only a part of its keys comes back, a tenth at first.
  void returned(std::size_t server);

 private:
  struct Entry {
    Target target;
    env::Instant resting_until{};
    env::Duration rest{};  // how long the last one was that rest() ordered
    env::Instant returned_at{};
    std::int64_t calls = 0;  // under way
    int failures = 0;        // in a row
    bool down = false;       // until returned()
    bool in_use = true;
  };
  // By which servers are ordered; members that stand first count most.
  struct Rank {
    bool resting = false;
    bool ejected = false;
    int tier = 0;
    bool warming_up = false;  // has returned, and this key is not back yet
    std::uint64_t weight = 0;
    std::size_t server = 0;
    auto operator<=>(const Rank&) const = default;
  };

  Rank rank(std::size_t server, std::string_view key, env::Instant now) const;
  bool is_busier(const Rank& first, const Rank& second) const;
  std::size_t own_server(std::string_view key) const;
  void judge(std::size_t server, Result result);

  env::Env& env_;
  const Spread spread_;
  std::vector<Entry> entries_;
  Outliers outliers_;
  RetryBudget budget_;
  std::function<void(std::size_t)> failed_;
};

}  // namespace traffic
