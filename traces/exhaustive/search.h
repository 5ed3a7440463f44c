// A breadth-first search through all states of a model. It checks each state, and at the end that
// a goal can be reached from each. Counts and counterexample do not depend on the number of jobs.
//
// Limits: states are told apart by hashes of 64 bits. Among n states, two share one with a
// probability of n * n / 2^65, and then a part of the states may be missed.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "properties/model/model.h"

namespace exhaustive {

struct Counts {
  std::uint64_t states = 0;        // found
  std::uint64_t checked = 0;       // of them
  std::uint64_t transitions = 0;   // between two different states
  std::uint64_t depth = 0;         // all paths of up to so many steps have been checked
  std::uint64_t memory_bytes = 0;  // the most so far
};

struct Options {
  std::size_t jobs = 1;
  // Called every few thousand states. False ends the search. May be empty.
  std::function<bool(const Counts&)> go_on = {};
};

struct Result {
  bool is_complete = false;  // every state was checked, and nothing is wrong
  Counts counts = {};
  std::optional<Failure> failure = {};
  Path path = {};  // a shortest one to the failure
};

// Errors: std::runtime_error if a process cannot start or dies, or the model throws.
Result search(Model& model, const Options& options = {});

// Takes the events with these names, one after the other. The path is shorter if an event cannot
// happen, or a failure comes earlier.
Result follow(Model& model, const std::vector<std::string>& names);

}  // namespace exhaustive
