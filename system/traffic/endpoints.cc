#include "system/traffic/endpoints.h"

#include <xxhash.h>

#include <algorithm>
#include <utility>

#include "system/probe/probe.h"
#include "system/traffic/events.h"

namespace traffic {
namespace {

constexpr env::Duration kRest = std::chrono::seconds(1);
constexpr env::Duration kRestMax = std::chrono::seconds(30);
constexpr env::Duration kWarmUp = std::chrono::seconds(10);
constexpr std::int64_t kFirstKeys = 100;  // in thousandths, when a server returns
// So many calls under way never drive a user away from his server, and so many not to a server of
// another tier, which is further away.
constexpr std::int64_t kOwnCalls = 4;
constexpr std::int64_t kOwnCallsOfTier = 12;

std::uint64_t weight(std::string_view key, const env::Endpoint& endpoint) {
  const std::uint64_t seed = XXH3_64bits(key.data(), key.size());
  return XXH3_64bits_withSeed(endpoint.host.data(), endpoint.host.size(), seed);
}

// From 0 to 999: in which order a returning server gets its keys back.
std::int64_t place(std::uint64_t weight) { return static_cast<std::int64_t>(weight % 1000); }

// How many thousandths of its keys a server has that returned this long ago.
std::int64_t keys_back(env::Duration ago) {
  return ago >= kWarmUp ? 1000 : kFirstKeys + (1000 - kFirstKeys) * ago.count() / kWarmUp.count();
}

}  // namespace

Endpoints::Endpoints(env::Env& env, std::vector<Target> targets, Spread spread)
    : env_(env), spread_(spread), outliers_(targets.size()) {
  for (Target& target : targets) {
    const bool in_use = !target.spare;
    entries_.push_back({.target = std::move(target), .in_use = in_use});
  }
  if (spread_ == Spread::by_load) {
    ServersKnown known{std::string(env.host_name()), {}, {}, {}};
    for (const Entry& entry : entries_) {
      known.servers.push_back(entry.target.endpoint.host);
      known.tiers.push_back(entry.target.tier);
      if (entry.target.spare) {
        known.spares.push_back(entry.target.endpoint.host);
      }
    }
    env_.emit(known);
  }
}

Endpoints::Rank Endpoints::rank(std::size_t server, std::string_view key, env::Instant now) const {
  const Entry& entry = entries_[server];
  const std::uint64_t weight = traffic::weight(key, entry.target.endpoint);
  const bool warming_up =
      entry.returned_at != env::Instant() && place(weight) >= keys_back(now - entry.returned_at);
  return {entry.down || entry.resting_until > now,
          outliers_.is_ejected(server, now),
          entry.target.tier,
          warming_up,
          weight,
          server};
}

// False unless both can be asked.
bool Endpoints::is_busier(const Rank& first, const Rank& second) const {
  const std::int64_t own = first.tier == second.tier ? kOwnCalls : kOwnCallsOfTier;
  return first.resting == second.resting && first.ejected == second.ejected &&
         entries_[first.server].calls > 2 * entries_[second.server].calls + own;
}

std::vector<std::size_t> Endpoints::order(std::string_view key) const {
  const env::Instant now = env_.now();
  std::vector<Rank> ranks;
  for (std::size_t i = 0; i < entries_.size(); ++i) {
    if (entries_[i].in_use) {
      ranks.push_back(rank(i, key, now));
    }
  }
  std::ranges::sort(ranks);
  // A server that has just returned does not help out, or it would be swamped at once.
  const auto other = std::find_if(ranks.begin() + (ranks.empty() ? 0 : 1), ranks.end(),
                                  [](const Rank& rank) { return !rank.warming_up; });
  if (spread_ == Spread::by_load && other != ranks.end() && is_busier(ranks.front(), *other)) {
    probe::hit<"traffic.busy_server_passed_over">();
    std::iter_swap(ranks.begin(), other);
  }
  std::vector<std::size_t> order;
  for (const Rank& rank : ranks) {
    order.push_back(rank.server);
  }
  return order;
}

// The first of the lowest tier, whatever the state of the servers.
std::size_t Endpoints::own_server(std::string_view key) const {
  std::vector<Rank> ranks;
  for (std::size_t i = 0; i < entries_.size(); ++i) {
    const Target& target = entries_[i].target;
    if (entries_[i].in_use) {
      ranks.push_back({.tier = target.tier, .weight = weight(key, target.endpoint), .server = i});
    }
  }
  return std::ranges::min(ranks).server;
}

void Endpoints::rest(std::size_t server) {
  Entry& entry = entries_[server];
  const env::Instant now = env_.now();
  if (entry.resting_until > now) {
    return;  // it was sent to rest by a call that began earlier
  }
  const bool again = entry.rest > env::Duration::zero() && now - entry.resting_until < kRestMax;
  entry.rest = again ? std::min<env::Duration>(2 * entry.rest, kRestMax / 4) : kRest;
  entry.resting_until = now + entry.rest;
}

void Endpoints::begin(std::size_t server, std::size_t choice, std::string_view key) {
  Entry& entry = entries_[server];
  ++entry.calls;
  if (spread_ != Spread::by_load) {
    return;
  }
  if (choice == 1) {
    budget_.called(env_.now());
  }
  const ServerAsked asked{std::string(env_.host_name()),
                          entry.target.endpoint.host,
                          static_cast<std::int64_t>(choice),
                          entries_[own_server(key)].target.endpoint.host,
                          place(weight(key, entry.target.endpoint)),
                          std::string(key)};
  env_.emit(asked);
}

void Endpoints::end(std::size_t server, Result result) {
  Entry& entry = entries_[server];
  const bool answered = result == Result::answered;
  --entry.calls;
  entry.failures = answered ? 0 : entry.failures + 1;
  if (!answered) {
    const int more = spread_ == Spread::by_distance ? std::min(entry.failures - 1, 5) : 0;
    entry.resting_until = env_.now() + std::min<env::Duration>(kRestMax, kRest * (1 << more));
  }
  if (spread_ == Spread::by_load) {
    judge(server, result);
  }
}

void Endpoints::judge(std::size_t server, Result result) {
  Entry& entry = entries_[server];
  const std::string caller(env_.host_name());
  const ServerAnswered over{caller, entry.target.endpoint.host, result == Result::answered ? 1 : 0,
                            result == Result::not_reached ? 0 : 1};
  env_.emit(over);
  if (result == Result::answered) {
    outliers_.served(server);
    return;
  }
  const env::Duration out = outliers_.failed(server, env_.now());
  if (out > env::Duration::zero()) {
    probe::hit<"traffic.server_ejected">();
    const ServerEjected ejected{caller, entry.target.endpoint.host,
                                std::chrono::duration_cast<std::chrono::milliseconds>(out).count()};
    env_.emit(ejected);
  }
  if (failed_ && result == Result::not_reached && !std::exchange(entry.down, true)) {
    failed_(server);
  }
}

void Endpoints::use_spares(const std::vector<std::string>& hosts) {
  for (std::size_t i = 0; i < entries_.size(); ++i) {
    Entry& entry = entries_[i];
    const bool wanted = std::ranges::count(hosts, entry.target.endpoint.host) != 0;
    if (!entry.target.spare || wanted == entry.in_use) {
      continue;
    }
    entry.in_use = wanted;
    if (wanted && failed_ && !std::exchange(entry.down, true)) {
      failed_(i);
    }
  }
}

bool Endpoints::may_repeat() {
  const bool allowed = spread_ != Spread::by_load || budget_.take(env_.now());
  probe::hit_if<"traffic.not_repeated">(!allowed);
  return allowed;
}

void Endpoints::returned(std::size_t server) {
  Entry& entry = entries_[server];
  entry.down = false;
  entry.resting_until = {};
  entry.returned_at = env_.now();
  probe::hit<"traffic.server_returned">();
  const ServerReturned returned{std::string(env_.host_name()), entry.target.endpoint.host};
  env_.emit(returned);
}

}  // namespace traffic
