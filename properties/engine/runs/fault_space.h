// What an exhaustive search of faults needs to know of a system.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "properties/engine/observed/targets.h"
#include "properties/engine/trace/trace.h"

namespace runs {

// What a result rests on. No report has a result without it.
struct Scope {
  std::vector<std::string> checked;
  std::vector<std::string> real;
  std::vector<std::string> modelled;
  std::vector<std::string> assumed;
  std::vector<std::string> left_out;  // names or phrases; the others are sentences
};

// One run without faults, and which faults it must survive.
struct FaultSpace {
  traces::Trace recipe;
  std::string bounds;  // of the run
  faults::Json bounds_json;
  Scope scope;
  std::function<bool(const faults::Fault&)> allows = {};  // empty: all
  // Whether a message is about what users want, for pairs of faults. Empty: all are.
  std::function<bool(std::string_view bytes)> is_causal = {};
  // Workloads in which one submission is repeated, each after its description.
  std::vector<std::pair<std::string, faults::Json>> repeats = {};
  // For aimed faults, in place of those at each message and task. `watch` makes a run, and returns
  // its trace as text; `seen` gets its calls.
  struct Calls {
    std::shared_ptr<const aim::Targets> targets;
    std::shared_ptr<const aim::Targets> for_pairs;
    std::function<std::string(const traces::Trace&, const aim::Targets&, aim::Seen& seen)> watch;
  };
  std::optional<Calls> calls = std::nullopt;
};

}  // namespace runs
