// Passes each tracepoint to the monitors that read its type. The first tracepoint of a type goes to
// all, and those that ask for its value become its subscribers. So no list of types has to be kept
// in step with the code.
//
// REQUIRES: a monitor asks for the same types whatever its state, and does nothing for others. A
// share of the later tracepoints goes to all monitors again, which checks that.
#pragma once

#include <cstdint>
#include <vector>

#include "properties/lottery/monitors/monitor.h"

namespace properties {

class Subscriptions {
 public:
  // REQUIRES: before the first tracepoint. `monitor` outlives this.
  void add(Monitor& monitor) { monitors_.push_back(&monitor); }
  void deliver(const Monitor::Context& context, const probe::Tracepoint& point);

 private:
  struct Type {
    const void* id = nullptr;
    std::uint64_t passed = 0;
    std::vector<Monitor*> subscribers;
  };

  Type& type_of(const probe::Tracepoint& point);

  std::vector<Monitor*> monitors_;
  std::vector<Type> types_;  // the frequent ones first
};

}  // namespace properties
