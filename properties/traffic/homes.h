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
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>

#include "properties/evidence/property.h"
#include "system/traffic/events.h"

namespace properties {

class Homes final : public Property {
 public:
  bool waits_for_its_case() const override { return true; }
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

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

  void on_asked(simnet::Time at, const traffic::ServerAsked& asked, const Outside& outside);
  void judge_distance(simnet::Time at, const traffic::ServerAsked& asked, const Outside& outside);

  Names users_;
  std::map<std::string, Edge> edges_;
};

}  // namespace properties
