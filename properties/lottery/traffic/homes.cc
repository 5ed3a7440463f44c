// S39: each user has a home among the app servers of an edge. S22 takes the edge's word for which
// server that is, and this property checks the word.
//
// Calls are spread by the name of a user or of the payment provider, and by nothing else. His home
// is not in the region of another edge while this edge's region has a server. If he has once
// preferred one server to another, he never prefers the other: not after a restart of the edge, and
// not when spares come or go. And no server of the edge's region is the home of many more users
// than the others.
//
// Oracle: the names of the users, where the servers stand, and the calls so far. Blind: audits; a
// spread that is only a little uneven, or uneven among a few dozen users.
#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "properties/lottery/evidence/property.h"
#include "system/lottery/protocol/curious_events.h"
#include "system/lottery/protocol/events.h"
#include "system/lottery/protocol/page_events.h"
#include "system/lottery/protocol/player_events.h"
#include "system/traffic/events.h"

namespace properties {

class Homes final : public OccasionalProperty {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override {
    if (evidence.is_audit()) {
      return;
    }
    if (const auto* asked = event.as<traffic::ServerAsked>()) {
      on_asked(at, *asked, *evidence.outside);
    } else if (const auto* known = event.as<traffic::ServersKnown>()) {
      Edge& edge = edges_[known->caller];
      edge.spares = {known->spares.begin(), known->spares.end()};
      edge.always = {known->servers.begin(), known->servers.end()};
      for (const std::string& spare : known->spares) {
        edge.always.erase(spare);
      }
      edge.in_use = edge.always;
      edge.homes.clear();
    } else if (const auto* spares = event.as<lottery::SparesKnown>()) {
      Edge& edge = edges_[spares->edge];
      edge.in_use = edge.always;
      std::ranges::copy_if(spares->servers, std::inserter(edge.in_use, edge.in_use.end()),
                           [&](const std::string& server) { return edge.spares.contains(server); });
      edge.homes.clear();
    } else if (const auto* started = event.as<lottery::ClientStarted>()) {
      users_.insert({started->user, started->user + "-friend"});  // client_queue.cc
    } else if (const auto* calls = event.as<lottery::PageCalls>()) {
      users_.insert(calls->user);
    } else if (const auto* tried = event.as<lottery::CuriousTried>()) {
      users_.insert(tried->user);
    } else if (event.as<lottery::PlayerAsked>() != nullptr) {
      users_.insert("");        // he reads the first page before he signs in
      users_.insert("nobody");  // whose account staff look for
    }
  }

  // Of n users that are spread by chance, a server gets 3 sqrt(n) more than its share with a
  // probability below e^-18 (Hoeffding's inequality).
  void at_end(const FinalState& final, const Reference& /*reference*/) override {
    for (const auto& edge : edges_) {
      for (const auto& spread : edge.second.residents) {
        std::int64_t all = 0;
        for (const auto& server : spread.second) {
          all += std::ssize(server.second);
        }
        for (const auto& server : spread.second) {
          const std::int64_t more = std::ssize(server.second) - all / std::ssize(spread.first) - 1;
          expect(more < 0 || more * more <= 9 * all, final.at,
                 "{} gives {} of {} users a home at {}, which is one of {} servers of its region",
                 edge.first, server.second.size(), all, server.first, spread.first.size());
        }
      }
    }
  }

 private:
  using Names = std::set<std::string>;
  struct Edge {
    Names spares;
    Names always;                              // servers that are no spares
    Names in_use;                              // with the spares of the moment
    std::map<std::string, std::string> homes;  // by user, since `in_use` has last changed
    std::map<std::string, std::set<std::pair<std::string, std::string>>> preferred;  // by user
    // For each set of servers that the edge's region has had: the users of each of them.
    std::map<Names, std::map<std::string, Names>> residents;
  };

  void on_asked(simnet::Time at, const traffic::ServerAsked& asked, const Outside& outside) {
    Edge& edge = edges_[asked.caller];
    if (std::exchange(edge.homes[asked.key], asked.own) == asked.own) {
      checked();
      return;
    }
    expect(users_.contains(asked.key) || asked.key == lottery::kPaymentEventsPath, at,
           "{} chooses a server for \"{}\", which is no user", asked.caller, asked.key);
    auto& preferred = edge.preferred[asked.key];
    for (const std::string& other : edge.in_use) {
      if (other != asked.own) {
        preferred.emplace(asked.own, other);
        expect(!preferred.contains({other, asked.own}), at,
               "{} moves the home of {} from {} to {}, although both were there before",
               asked.caller, asked.key, other, asked.own);
      }
    }
    judge_distance(at, asked, outside);
  }

  void judge_distance(simnet::Time at, const traffic::ServerAsked& asked, const Outside& outside) {
    Edge& edge = edges_[asked.caller];
    const std::string here = outside.region_of(asked.caller);
    const std::string there = outside.region_of(asked.own);
    Names near;
    std::ranges::copy_if(
        edge.in_use, std::inserter(near, near.end()),
        [&](const std::string& server) { return outside.region_of(server) == here; });
    if (there == here) {
      edge.residents[near][asked.own].insert(asked.key);
      return;
    }
    const bool has_an_edge = std::ranges::any_of(
        edges_, [&](const auto& other) { return outside.region_of(other.first) == there; });
    expect(near.empty() || !has_an_edge, at, [&] {
      return asked.caller + " in " + here + " gives " + asked.key + " a home at " + asked.own +
             " in " + there + ", although " + *near.begin() + " is near";
    });
  }

  Names users_;
  std::map<std::string, Edge> edges_;
};

template Checker make_property<Homes>(const SharedEvidence&);

}  // namespace properties
