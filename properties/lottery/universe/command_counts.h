// How often each command of the ledger was applied in a universe, and how often the ledger gave
// each refusal. The names have the form of probes: command.hold, refusal.sold_out.
#pragma once

#include <functional>
#include <string_view>

#include <cstdint>
#include <string>

#include "properties/lottery/universe/probes.h"

namespace properties {

class Reference;

class CommandCounts {
 public:
  CommandCounts();  // all names, each with 0

  // Counts the entries that were folded because of the latest event.
  void add(const Reference& reference, const std::function<void(std::string_view)>& on_count = {});
  void add_to(ProbeCounts& counts) const;

 private:
  ProbeCounts counts_;
};

}  // namespace properties
