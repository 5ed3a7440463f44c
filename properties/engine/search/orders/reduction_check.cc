#include "properties/engine/search/orders/reduction_check.h"

#include <algorithm>

namespace orders {

void ReductionCheck::add(const Record& record, std::size_t state) {
  Run& run = runs_.emplace_back();
  run.operations = {record.operations.begin(), record.operations.end()};
  run.state = state;
  const std::vector<exhaustive::Turn>& turns = record.turns;
  std::size_t preemption = 1;
  while (preemption < turns.size() &&
         !exhaustive::preempts(turns, preemption, turns[preemption].process)) {
    ++preemption;
  }
  if (preemption >= turns.size()) {
    return;
  }
  for (std::size_t i = 0; i < preemption; ++i) {
    run.before.push_back(turns[i].process);
  }
  run.last_before = run.first_after = record.operations.at(preemption - 1);
  for (std::size_t i = preemption; i < turns.size(); ++i) {
    if (turns[i].process == run.before.back()) {
      run.first_after = record.operations.at(i);
      break;
    }
  }
}

bool ReductionCheck::has_state_beyond(const std::set<std::size_t>& reached) const {
  return std::ranges::any_of(runs_, [&](const Run& it) { return !reached.contains(it.state); });
}

// A preemption anywhere between two steps of a request may lead to the missing state. Those two are
// the suspects, and not the steps between them.
std::set<std::string> ReductionCheck::suspects(const std::set<std::size_t>& reached,
                                               const std::set<std::string>& already) const {
  std::vector<Run> missing = runs_;
  std::erase_if(missing, [&](const Run& it) { return reached.contains(it.state); });
  // A preemption before the first step or after the last one is an order without any.
  const auto is_missing = [&](const std::vector<std::size_t>& before) {
    const bool has_run = std::ranges::count(runs_, before, &Run::before) > 0;
    return std::ranges::count(missing, has_run ? before : std::vector<std::size_t>(),
                              &Run::before) > 0;
  };
  std::set<std::string> nearest;
  std::set<std::string> all;
  for (const Run& run : missing) {
    all.insert(run.operations.begin(), run.operations.end());
    if (run.before.empty()) {
      continue;
    }
    std::vector<std::size_t> later = run.before;
    later.push_back(later.back());
    if (!is_missing({run.before.begin(), run.before.end() - 1})) {
      nearest.insert(run.last_before);
    }
    if (!is_missing(later)) {
      nearest.insert(run.first_after);
    }
  }
  for (std::set<std::string>* const operations : {&nearest, &all}) {
    std::erase_if(*operations, [&](const std::string& it) { return already.contains(it); });
  }
  return nearest.empty() ? all : nearest;
}

}  // namespace orders
