// Names the calls of a running world by their sites. It tells the nemesis of each, so that faults
// with `at_call` strike, and afterwards says what it has seen.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "faults/nemesis.h"
#include "properties/engine/observed/seen.h"
#include "properties/engine/observed/targets.h"
#include "properties/engine/search/aimed/call_names.h"
#include "properties/engine/search/aimed/run_calls.h"
#include "simnet/calls/live.h"
#include "system/text/redactor.h"

namespace aim {

// Whether the fault only makes messages late, from a call on.
bool only_delays(const faults::Fault& fault);

Repeat repeat_of(const calls::Call& call);

class Watch {
 public:
  struct Options {
    calls::Live::Options calls;
    // Tells apart answers that have the same status (SeenCall::outcome). May be empty.
    std::function<std::string(const calls::Answer&)> kind_of;
  };

  // A call that a fault has held, or at which it has clogged a link.
  struct Delayed {
    std::size_t call = 0;
    bool is_answer = false;
    std::int64_t until_us = INT64_MAX;
    const faults::Fault* fault = nullptr;
    std::shared_ptr<guests::LockAttempt> lock = {};
  };

  // A request of which the nemesis was told.
  struct Told {
    std::int64_t at_ns = 0;
    faults::PassingCall call;  // without its bytes
  };

  // Make it before the first connection. Ownership: `world` and `redactor` outlive it.
  Watch(simnet::World& world, const traces::Redactor& redactor, Options options = {});

  // Calls before this, and while `is_spared` returns true, do not count.
  void report_to(faults::Nemesis& nemesis, std::function<bool()> is_spared) {
    nemesis_ = &nemesis;
    is_spared_ = std::move(is_spared);
  }
  void add_provider(simnet::HostId host) { providers_.insert(host); }
  // From now on `observer` hears of the calls that count, after the nemesis.
  void also_tell(calls::Live::Observer observer) { other_observer_ = std::move(observer); }
  // From now on it also hears of the copies of requests that faults send.
  void also_tell_of_duplicates() { tells_of_duplicates_ = true; }
  bool is_duplicate(const calls::Live::Passing& passing) const {
    return nemesis_ != nullptr && nemesis_->has_made(passing.caller_end);
  }
  // For Nemesis::set_observer(). The nemesis holds only messages, so this holds locks of SQLite.
  void on_fault(const faults::Fault& fault, bool strikes);
  void stop() { live_.stop(); }

  calls::Live& live() { return live_; }
  // As a trace stores it. Empty for calls::kNone.
  std::string operation_of(std::size_t call) const;
  // The first ones, as long as the plan has no faults.
  const std::vector<Told>& told() const { return told_; }
  const std::vector<Delayed>& delayed() const { return delayed_; }
  // The calls from Targets::from to `until`. REQUIRES: after report_to() and Nemesis::release().
  Seen seen(const Targets& targets, simnet::Time until) const;

 private:
  void pass(const calls::Live::Passing& passing);
  SeenCall seen_call(std::size_t call) const;
  std::vector<PlacedCall> place_calls(const Targets& targets, simnet::Time until,
                                      const std::map<simnet::HostId, std::size_t>& services,
                                      std::vector<SeenSite>& sites) const;

  simnet::World& world_;
  const traces::Redactor& redactor_;
  faults::Nemesis* nemesis_ = nullptr;
  std::function<bool()> is_spared_;
  std::function<std::string(const calls::Answer&)> kind_of_;
  std::set<simnet::HostId> providers_;  // of payments
  calls::Live live_;
  CallNames names_{live_.calls(), providers_};
  calls::Live::Observer other_observer_;
  bool tells_of_duplicates_ = false;
  // The calls of which the nemesis was told.
  std::map<std::size_t, const CallNames::Name*> passed_;
  Delayed latest_;  // of them, as if it were delayed
  std::vector<Delayed> delayed_;
  std::vector<Told> told_;
};

// How many of the calls come before the first one at which a fault of the plan strikes or ends.
std::size_t count_before_faults(const std::vector<Watch::Told>& calls, const faults::Plan& plan);

}  // namespace aim
