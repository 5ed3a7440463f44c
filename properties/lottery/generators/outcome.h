// What came of a generated case: the verdict of every property, and the situations that the run
// really reached. A fault that was planned but met no purchase is not among them.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>

#include "properties/lottery/generators/case.h"

namespace properties {

class Universe;

struct Outcome {
  // The first violation of each property, by its id. A process that aborts violates "abort".
  std::map<std::string, std::string> violations;
  std::set<std::string> judged;      // the properties that checked something
  std::set<std::string> situations;  // by their names
  std::uint64_t digest = 0;
};

struct Situation {
  std::string_view name;
  int percent_min = 0;  // of the generated cases must reach it: about a third of those that do
};

std::span<const Situation> all_situations();

// `before` gets the universe before it runs. Aimed faults strike only if it has something tell the
// nemesis of each call.
Outcome run_case(const Case& one, const std::function<void(Universe&)>& before);
Outcome run_case(const Case& one);

std::string to_text(const Outcome& outcome);  // one line
Outcome outcome_from_text(const std::string& text);

}  // namespace properties
