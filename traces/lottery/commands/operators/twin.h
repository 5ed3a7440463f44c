// The same users in two worlds: in a simulated universe without faults, and in a lottery that runs
// for real. They want the same things at the same times and change their minds at the same points,
// so each should hear the same in both.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "properties/lottery/universe/workload.h"
#include "traces/lottery/commands/operators/answers.h"

namespace cli {

class Twin {
 public:
  // `scenario`: a shipped scenario or a file. Its faults are left out.
  // Errors: faults::InputError, also when the scenario has tickets that `serve` does not sell.
  Twin(const std::string& scenario, std::uint64_t seed);

  const properties::Workload& workload() const { return workload_; }
  std::int64_t lasts_s() const { return scenario_.duration_s; }

  // Runs the universe, and prints how `real` differs from it. `users`: the names that the users
  // have there, in the order of the workload. Returns how many users heard something else.
  std::size_t compare(const Answers& real, const std::vector<std::string>& users) const;

 private:
  Answers simulate() const;

  const properties::Scenario scenario_;
  const std::uint64_t seed_;
  const properties::Workload workload_;
};

}  // namespace cli
