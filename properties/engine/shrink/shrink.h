// Makes the recipe of a failure small: it removes faults, users, intents, steps and choices,
// simplifies the rest, and shortens the virtual time. A callback runs each smaller recipe and says
// whether it still has the same failure.
//
// Callers pass in how to read a scenario and how to run a recipe. The shrinker changes the JSON of
// a recipe, and the strict reader decides which results are valid. Dropping a member means to use
// its default.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "faults/input.h"

namespace traces {

using faults::Json;

// The result of a recipe.
struct Tried {
  bool same = false;       // the run had the failure that is being shrunk
  bool ran = true;         // false: the recipe is invalid, so there was no run
  std::int64_t at_us = 0;  // virtual time of the failure
};

// A run that has started. The destructor ends it if nobody has waited for it.
class Attempt {
 public:
  virtual ~Attempt() = default;
  virtual Tried wait() = 0;  // REQUIRES: called only once
};

// What only a system knows about making its recipes simpler. Each member may be empty.
struct Simplifier {
  // Simpler forms of a step or of a user's intent, the simplest first. Those of the form that is
  // kept are asked for again.
  std::function<std::vector<Json>(const Json& step)> forms = {};
  // Members of the scenario that count something, and may be halved down to 1.
  std::vector<std::string> amounts = {};
  // Fits the rest of a scenario to its duration_s, which has become shorter.
  std::function<void(Json& scenario)> shortened = {};
  // Another recipe to try if `candidate`, which is smaller than `recipe`, lacks the failure.
  std::function<std::optional<Json>(const Json& recipe, Json candidate)> variant = {};
};

struct ShrinkOptions {
  // Starts to run a recipe, which is the JSON of a trace. Its checkpoints and verdict mean nothing.
  std::function<std::unique_ptr<Attempt>(const Json& recipe)> start;
  // How many runs are under way at once. The additional ones are those that come next if no earlier
  // run has the failure. The result does not depend on `jobs`, unless `stop` ends the search.
  std::size_t jobs = 1;
  // Called before each run. True: the time is up or the user wants to stop. The smallest recipe so
  // far is then the result.
  std::function<bool()> stop;
  std::size_t runs_max = SIZE_MAX;
  // Whether scenario.grace_s may be shortened, the time after the faults in which everything must
  // come to rest. It must stay for the violation of a liveness property, because with too little
  // grace every run violates one.
  bool grace_may_go = false;
  Simplifier simplifier = {};
};

// The size of a recipe. Its workload has steps, or users with intents.
struct RecipeSize {
  std::size_t faults = 0;
  std::size_t users = 0;
  std::size_t intents = 0;  // of all users, or steps
  std::size_t tickets = 0;  // that all intents together want
  std::size_t tape = 0;
  std::int64_t duration_s = 0;
  std::int64_t capacity = 0;  // tickets for sale
};

RecipeSize size_of(const Json& recipe);

struct Shrunk {
  Json recipe;
  std::size_t runs = 0;
  std::size_t known = 0;  // how often a recipe came up again; none is run twice
  bool whole = true;      // false: the search was stopped before everything was tried
};

// REQUIRES: `recipe` has a workload, and its run has the failure, at virtual time `at_us`.
Shrunk shrink(Json recipe, std::int64_t at_us, const ShrinkOptions& options);
// The same, but it only tries these recipes, each with a few seeds, and keeps the first that has
// the failure.
Shrunk shrink_to_guess(Json recipe, std::int64_t at_us, const std::vector<Json>& guesses,
                       const ShrinkOptions& options);

}  // namespace traces
