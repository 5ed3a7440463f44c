// Names the calls of a running world by their sites. It tells the nemesis of each, so that faults
// with `at_call` strike, and afterwards says what it has seen.
#pragma once

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "faults/nemesis.h"
#include "traces/aim/seen.h"
#include "traces/aim/targets.h"
#include "traces/calls/live.h"
#include "traces/redactor.h"

namespace aim {

class Watch {
 public:
  struct Options {
    calls::Live::Options calls;
    // Tells apart answers that have the same status (SeenCall::outcome). May be empty.
    std::function<std::string(const calls::Answer&)> kind_of;
  };

  // Make it before the first connection. Ownership: `world` and `redactor` outlive it.
  Watch(simnet::World& world, const traces::Redactor& redactor, Options options = {});

  // Calls before this, and while `is_spared` returns true, do not count.
  void report_to(faults::Nemesis& nemesis, std::function<bool()> is_spared) {
    nemesis_ = &nemesis;
    is_spared_ = std::move(is_spared);
  }
  void stop() { live_.stop(); }
  // The calls from Targets::from to `until`. REQUIRES: after report_to() and Nemesis::release().
  Seen seen(const Targets& targets, simnet::Time until) const;

 private:
  void pass(const calls::Live::Passing& passing);
  std::string operation_of(std::size_t call) const;
  SeenCall seen_call(std::size_t call) const;

  simnet::World& world_;
  const traces::Redactor& redactor_;
  faults::Nemesis* nemesis_ = nullptr;
  std::function<bool()> is_spared_;
  std::function<std::string(const calls::Answer&)> kind_of_;
  calls::Live live_;
  std::vector<std::size_t> passed_;  // the calls of which the nemesis was told
};

}  // namespace aim
