#include "properties/lottery/universe/steady.h"

#include <algorithm>
#include <map>

namespace properties {
namespace {

struct FaultCount {
  int harmful = 0;  // faults that users may notice, more or fewer of them
  int mild = 0;     // others
};

// A fault that the users of this scenario should hardly notice while no other one is under way: the
// loss of one of several regions that have an edge, or one slow app server of several.
bool is_mild(const faults::Fault& fault, const Scenario& scenario) {
  if (fault.kind == faults::Kind::region) {
    const std::vector<std::string> homes = scenario.homes();
    return homes.size() > 1 && fault.regions.size() == 1 &&
           std::ranges::any_of(homes, [&](const std::string& home) {
             return home.ends_with("-" + fault.regions.front());
           });
  }
  return fault.kind == faults::Kind::setting && fault.name == "app.latency_ms" &&
         fault.hosts.size() == 1 && scenario.size.apps > 1;
}

}  // namespace

std::vector<Span> steady_times(const faults::Nemesis& nemesis, const Scenario& scenario,
                               simnet::Time end) {
  std::map<simnet::Time, FaultCount> changes;
  nemesis.for_each_spell([&](const faults::Fault& fault, simnet::Time from, simnet::Time until) {
    const auto member = is_mild(fault, scenario) ? &FaultCount::mild : &FaultCount::harmful;
    ++(changes[from].*member);
    --(changes[until].*member);
  });
  changes[end];
  std::vector<Span> steady;
  simnet::Time since{};
  FaultCount now;
  for (const auto& [at, change] : changes) {
    if (now.harmful == 0 && now.mild <= 1 && at > since) {
      steady.push_back({since, at});
    }
    now.harmful += change.harmful;
    now.mild += change.mild;
    since = at;
  }
  return steady;
}

}  // namespace properties
