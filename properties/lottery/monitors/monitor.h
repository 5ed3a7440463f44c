// The base class of properties that read tracepoints, and so judge single steps within a process.
//
// Raft, retries and leases repair most mistakes, so a property that judges outcomes sees them only
// after rare faults, or never. A monitor reports the first step that breaks a rule.
//
// Limits:
// - The rules were written with the implementation at hand, and repeat its times and limits. They
//   catch a step that departs from the design, not a wrong design. A deliberate change of policy
//   needs a change here, too.
// - A step is late only if its process was idle when the step was due. After a pause or a clock
//   drift anywhere, no step counts as late.
// - `drawproof audit` and the release universes have no tracepoints.
#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "properties/lottery/evidence/property.h"
#include "simnet/host.h"
#include "system/probe/tracepoint.h"

namespace properties {

class Monitor : public OccasionalProperty {
 public:
  // Where and when a tracepoint was passed.
  struct Context {
    simnet::Time at;
    const simnet::Host& host;
    const Outside& outside;
    const Reference& reference;

    // Null in an audit, and between tasks.
    static std::optional<Context> of(simnet::Time at, const Outside* outside,
                                     const Reference& reference);
    // What the process's steady clock shows. All deadlines of monitors are on this clock.
    simnet::Duration now() const { return host.clock().steady(at); }
    // Whether the process has been idle since a step became due. A slow disk or processor is no
    // delay in this sense, so the rules hold under faults.
    bool is_late(std::optional<simnet::Duration> due) const;
    bool is_early(simnet::Duration due) const;
    std::uint64_t size_of(std::string_view file) const;
  };

  // Gets only the types that it asks for (subscriptions.h).
  virtual void on_tracepoint(const Context& context, const probe::Tracepoint& point) = 0;

 protected:
  static std::int64_t threshold(const char* name);
  // `about`: the request or file that the step concerns, if any.
  void require(const Context& context, bool is_kept, std::string_view rule,
               std::string_view about = {}) {
    if (is_kept) {
      checked();
    } else {
      report(context, rule, std::string(about));
    }
  }
  // A check that has failed.
  void report(const Context& context, std::string_view rule, const Sentence& about) {
    checked();
    violated(context.at, context.host.name() + " breaks the rule that " + std::string(rule) +
                             (about.text.empty() ? about : " (" + about + ")"));
  }
};

// A State for each process, which begins empty when its host starts again.
template <class State>
class PerProcess {
 public:
  State& of(const simnet::Host& host) {
    auto& [incarnation, state] = states_[host.id()];
    if (std::exchange(incarnation, host.incarnation()) != host.incarnation()) {
      state = State();
    }
    return state;
  }

 private:
  std::map<simnet::HostId, std::pair<std::uint32_t, State>> states_;
};

}  // namespace properties
