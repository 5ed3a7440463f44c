// A trial as a test of GoogleTest:
//
//   TEST(Shop, SellsEachItemOnce) { EXPECT_TRUE(trial::holds(kShop, 1, 100)); }
#pragma once

#include <gtest/gtest.h>

#include "traces/terminal/paper.h"
#include "traces/trial/findings.h"
#include "traces/trial/recipe.h"
#include "traces/trial/sweep.h"

namespace trial {

// Tries the seeds `first` to `last`. The message of a failure says what led to it.
inline testing::AssertionResult holds(const Trial& trial, std::uint64_t first, std::uint64_t last) {
  const Swept swept = sweep(trial, {.first = first, .last = last});
  if (swept.findings.empty() && swept.missed.empty()) {
    return testing::AssertionSuccess() << swept.seeds << " seeds hold";
  }
  testing::AssertionResult failure = testing::AssertionFailure();
  for (const Finding& finding : swept.findings) {
    failure << "\n"
            << finding.seeds << " of " << swept.seeds << " seeds, the first is " << finding.first
            << ": " << finding.message << "\n";
    if (!finding.traces.empty()) {
      const traces::Trace trace = traces::trace_from_json(
          faults::parse_json(finding.traces.front(), "trace"), "trace", scenario_reader(trial));
      failure << "\n"
              << explain(trial, with_needed_faults(trial, trace), terminal::paper_width(), false);
    }
  }
  for (const std::string& missed : swept.missed) {
    failure << "\nToo rare: " << missed;
  }
  return failure;
}

}  // namespace trial
