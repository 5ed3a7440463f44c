// L7: when a rush begins, the app servers that it will need are running. The planner must have seen
// it coming, because a machine takes longer to boot than a rush to begin.
//
// Oracle: the requests that reach the edges; the rush begins when they have reached half of their
// peak. Judged only if no fault struck in the minute before. Blind: how busy the servers are.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "properties/evidence/property.h"

namespace properties {

class ReadyInTime final : public Property {
 public:
  bool waits_for_its_case() const override { return true; }
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  std::int64_t rate(std::size_t second) const;  // per second, over the five that begin there
  std::int64_t servers_at(simnet::Time at) const;

  std::vector<std::int64_t> requests_;  // by second
  std::set<std::string> running_;
  std::map<simnet::Time, std::int64_t> servers_;  // how many ran from then on
  std::int64_t requests_per_server_ = 0;
};

}  // namespace properties
