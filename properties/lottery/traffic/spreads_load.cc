#include "properties/lottery/traffic/spreads_load.h"

#include <algorithm>

namespace properties {
namespace {

// From docs/lottery/load-balancing.md.
constexpr std::int64_t kOwnCalls = 4;         // may always be under way at a server
constexpr std::int64_t kOwnCallsOfTier = 12;  // before a user goes to a server further away
constexpr auto kWarmUp = std::chrono::seconds(10);
constexpr std::int64_t kRepetitions = 10;  // may always happen in ten seconds
constexpr auto kBudget = std::chrono::seconds(10);

void forget(std::deque<simnet::Time>& times, simnet::Time before) {
  while (!times.empty() && times.front() < before) {
    times.pop_front();
  }
}

// In percent of the limit, up to which requests of this importance are taken.
std::int64_t share(const std::string& importance) { return importance == "look" ? 75 : 100; }

}  // namespace

std::int64_t SpreadsLoad::Server::keys_back(simnet::Time now) const {
  if (!warming_up.certain(now)) {
    return 1000;
  }
  return 100 + 900 * (now - warming_up.since) * 3 / 2 / warming_up.length;
}

void SpreadsLoad::on_event(simnet::Time at, const env::EventRef& event, const Evidence&) {
  if (const auto* known = event.as<traffic::ServersKnown>()) {
    Caller& caller = callers_[known->caller] = {};
    for (std::size_t i = 0; i < known->servers.size(); ++i) {
      caller.servers[known->servers[i]].tier = known->tiers[i];
    }
    for (const std::string& spare : known->spares) {
      caller.servers[spare].spare = true;
      caller.servers[spare].in_use = false;
    }
  } else if (const auto* spares = event.as<lottery::SparesKnown>()) {
    on_spares(*spares);
  } else if (const auto* asked = event.as<traffic::ServerAsked>()) {
    on_asked(at, *asked);
  } else if (const auto* answered = event.as<traffic::ServerAnswered>()) {
    Server& server = callers_[answered->caller].servers[answered->server];
    --server.calls;
    server.down |= answered->reached == 0;
    if (answered->answered == 0) {
      server.resting = {at, std::chrono::seconds(1)};
    }
  } else if (const auto* returned = event.as<traffic::ServerReturned>()) {
    Server& server = callers_[returned->caller].servers[returned->server];
    server.down = false;
    server.warming_up = {at, kWarmUp};
  } else if (const auto* ejected = event.as<traffic::ServerEjected>()) {
    on_ejected(at, *ejected);
  } else if (const auto* opened = event.as<traffic::BreakerOpened>()) {
    breakers_[opened->caller] = {at, std::chrono::milliseconds(opened->for_ms)};
  } else if (const auto* started = event.as<lottery::AppStarted>()) {
    breakers_.erase(started->server);  // its new process knows nothing of the old one's calls
  } else if (const auto* sent = event.as<lottery::BankCallSent>()) {
    expect(!breakers_[sent->worker].certain(at), at,
           "{} called the bank under {} although it had decided to leave it alone", sent->worker,
           sent->key);
  } else if (const auto* refused = event.as<traffic::RequestRefused>()) {
    on_refused(at, *refused);
  }
}

void SpreadsLoad::on_asked(simnet::Time at, const traffic::ServerAsked& asked) {
  Caller& caller = callers_[asked.caller];
  if (asked.choice == 1) {
    caller.calls.push_back(at);
    judge_choice(at, asked, caller);
  } else {
    caller.repetitions.push_back(at);
    judge_repetition(at, asked.caller, caller);
  }
  ++caller.servers[asked.server].calls;
}

void SpreadsLoad::judge_choice(simnet::Time at, const traffic::ServerAsked& asked,
                               const Caller& caller) {
  const Server& chosen = caller.servers.at(asked.server);
  expect(chosen.in_use, at, "{} asked {}, a spare server that it should not use now", asked.caller,
         asked.server);
  bool has_choice = false;
  bool settled = false;   // another server is usable and has not returned lately
  bool near = false;      // ... and is as near as the chosen one
  std::int64_t most = 0;  // calls under way at another server
  for (const auto& [name, other] : caller.servers) {
    if (name != asked.server) {
      has_choice = has_choice || other.usable(at);
      const bool helps = other.usable(at) && !other.warming_up.possible(at);
      settled = settled || helps;
      near = near || (helps && other.tier == chosen.tier);
      most = std::max(most, other.calls);
    }
  }
  if (!has_choice) {
    return;
  }
  expect(!chosen.down && !chosen.ejected.certain(at), at,
         "{} asked {}, which was down or left out, although others serve", asked.caller,
         asked.server);
  expect(!settled || chosen.calls <= 2 * most + (near ? kOwnCalls : kOwnCallsOfTier), at,
         "{} asked {}, which had {} calls to answer, and no other had more than {}", asked.caller,
         asked.server, chosen.calls, most);
  expect(!near || asked.place < chosen.keys_back(at), at,
         "{} gave {}, which had just returned, more users than it should have back by then",
         asked.caller, asked.server);
  const Server& own = caller.servers.at(asked.own);
  expect(asked.own == asked.server || !own.usable(at) || own.warming_up.possible(at) ||
             own.calls > 2 * chosen.calls + kOwnCalls,
         at,
         "{} took a user away from {}, which had {} calls to answer, and gave them to {}, which "
         "had {}",
         asked.caller, asked.own, own.calls, asked.server, chosen.calls);
}

void SpreadsLoad::judge_repetition(simnet::Time at, const std::string& name, Caller& caller) {
  forget(caller.calls, at - kBudget * 2);
  forget(caller.repetitions, at - kBudget * 2 / 3);
  const auto calls = static_cast<std::int64_t>(caller.calls.size());
  const auto repetitions = static_cast<std::int64_t>(caller.repetitions.size());
  expect(repetitions <= kRepetitions + calls / 5 + 1, at,
         "{} repeated {} calls within seconds, and made {}", name, repetitions, calls);
}

// A spare that is used again has to show first that it is well.
void SpreadsLoad::on_spares(const lottery::SparesKnown& known) {
  for (auto& [name, server] : callers_[known.edge].servers) {
    const bool wanted = std::ranges::count(known.servers, name) != 0;
    if (server.spare && wanted != server.in_use) {
      server.in_use = wanted;
      server.down = true;
    }
  }
}

void SpreadsLoad::on_ejected(simnet::Time at, const traffic::ServerEjected& ejected) {
  std::map<std::string, Server>& servers = callers_[ejected.caller].servers;
  servers[ejected.server].ejected = {at, std::chrono::milliseconds(ejected.for_ms)};
  const std::int64_t out = std::ranges::count_if(
      servers, [&](const auto& server) { return server.second.ejected.certain(at); });
  const auto all = static_cast<std::int64_t>(servers.size());
  expect(out <= std::max<std::int64_t>(1, all / 10) && 2 * out <= all, at,
         "{} has left out {} of {} servers, the last of them {}", ejected.caller, out, all,
         ejected.server);
}

void SpreadsLoad::on_refused(simnet::Time at, const traffic::RequestRefused& refused) {
  const bool full = 100 * refused.calls >= share(refused.importance) * refused.limit;
  expect(refused.importance != "pay" && full, at,
         "{} refused somebody who wants to {} with {} requests under way, and can take {}",
         refused.server, refused.importance, refused.calls, refused.limit);
}

template Checker make_property<SpreadsLoad>(const SharedEvidence&);

}  // namespace properties
