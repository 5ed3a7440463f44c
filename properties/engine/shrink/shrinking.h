// Makes the trace of a failure small: runs smaller recipes, each in a process of its own, and keeps
// those with the same failure. shrink.h has the search itself.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "properties/engine/trace/live_run.h"
#include "properties/engine/trace/reader.h"
#include "properties/engine/processes/apart.h"
#include "properties/engine/shrink/shrink.h"
#include "properties/engine/trace/trace.h"

namespace traces {

struct ShrinkingOptions {
  // Reads the scenario of a recipe. A recipe that it refuses is not run.
  ScenarioReader scenario;
  // The work of running a recipe (apart.h). It returns the text of the trace, with its verdict.
  // Errors: faults::InputError for an invalid recipe, which is then not run.
  std::function<std::function<std::string()>(const Trace& recipe, const RunHow& how)> run;
  // Smaller recipes that may have the same failure, the best first. May be empty.
  std::function<std::vector<Json>(const Trace& trace, const Json& recipe)> guesses;
  std::function<bool()> interrupted;
  std::function<std::int64_t()> clock;  // microseconds that never go back
  // Called after each run with the size of the smallest recipe so far. May be empty.
  std::function<void(const RecipeSize& smallest, std::size_t runs)> progress;
  // Whether the time after the faults may become shorter, if a safety property is violated. It must
  // stay for what is only judged when everything should have come to rest.
  bool grace_may_go = true;
  double budget_s = 60;  // on `clock`
  std::size_t runs_max = SIZE_MAX;
  std::size_t jobs = 1;  // processes at the same time
  Simplifier simplifier = {};
};

class Shrinking {
 public:
  // REQUIRES: the trace has a workload.
  Shrinking(ShrinkingOptions options, Trace trace);

  // Runs the trace. False: it does not fail as it says.
  bool reproduces();
  const Trace& original() const { return original_; }  // with the verdict of that run
  double elapsed_s() const { return static_cast<double>(options_.clock() - started_us_) / 1e6; }

  enum class Reach : std::uint8_t { guesses, everything };
  // REQUIRES: reproduces().
  Shrunk shrink(Reach reach = Reach::everything);
  const Json& smallest() const { return same_.back(); }
  // Runs the smallest recipes to their end until one has the same failure, and returns its trace.
  // It first tries each recipe with the grace time of the original trace, so that the run holds in
  // a program without the bug.
  std::optional<Trace> whole_run();

 private:
  class Try;

  Trace parse(const Json& recipe) const {
    return trace_from_json(recipe, "recipe", options_.scenario);
  }
  std::optional<Trace> run(const Json& recipe, const RunHow& how) const;
  std::optional<Trace> trace_in(const std::optional<std::string>& answer) const;
  Tried judge(const Json& recipe, const std::optional<Trace>& result);
  bool safety() const { return original_.verdict.outcome == Outcome::safety_violated; }

  const ShrinkingOptions options_;
  const std::int64_t started_us_;
  Trace original_;
  unsigned limit_s_;
  std::vector<Json> same_;  // all recipes with the same failure; each is smaller than the last
  std::size_t runs_ = 0;
};

}  // namespace traces
