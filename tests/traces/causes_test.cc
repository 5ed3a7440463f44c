// The search for the faults that a failure needs, against made-up systems.
#include "properties/engine/shrink/causes.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "simnet/digest.h"

namespace traces_test {
namespace {

using traces::Kept;

traces::Verdict verdict_if(bool fails, std::int64_t at_us = 1'000'000'000) {
  traces::Verdict verdict;
  if (fails) {
    verdict.outcome = traces::Outcome::safety_violated;
    verdict.property = "S3";
  }
  verdict.at_us = at_us;
  return verdict;
}

// A fault in each second.
traces::Trace failing_with(std::size_t faults, std::int64_t at_us = 1'000'000'000) {
  traces::Trace trace;
  trace.plan.faults.resize(faults);
  for (std::size_t i = 0; i < faults; ++i) {
    trace.plan.faults[i].at_ms = static_cast<std::int64_t>(i) * 1000;
  }
  trace.verdict = verdict_if(true, at_us);
  return trace;
}

struct Needs {
  std::optional<traces::Verdict> operator()(const Kept& faults) {
    tried.push_back(faults);
    return tried.size() > runs_max ? std::nullopt
                                   : std::optional(verdict_if(std::ranges::includes(faults, all)));
  }

  Kept all;
  std::size_t runs_max = SIZE_MAX;
  std::vector<Kept> tried = {};
};

TEST(Causes, AreFoundInFewRuns) {
  for (const Kept& all : {Kept{}, Kept{0}, Kept{63}, Kept{5, 40}, Kept{0, 1, 62}}) {
    Needs needs{all};
    const traces::Needed found = traces::find_needed(failing_with(64), std::ref(needs));
    EXPECT_EQ(found.faults, all);
    ASSERT_TRUE(found.without);
    EXPECT_EQ(*found.without, std::vector(all.size(), verdict_if(false)));
    EXPECT_LE(needs.tried.size(), 1 + 8 * all.size());
  }
}

TEST(Causes, FaultsAfterAViolationOfSafetyAreNeverTried) {
  Needs needs{{3}};
  EXPECT_EQ(traces::find_needed(failing_with(64, 9'500'000), std::ref(needs)).faults, Kept{3});
  for (const Kept& tried : needs.tried) {
    EXPECT_TRUE(tried.empty() || tried.back() <= 9);
  }
}

// Whether a run fails is a hash of its faults, as in a system in which every change shifts all.
TEST(Causes, EachIsNeededEvenIfFailingIsNotMonotonic) {
  for (std::uint64_t system = 0; system < 300; ++system) {
    const auto fails = [system](const Kept& faults) {
      const std::string text = faults::Json{system, faults}.dump();
      return faults.size() == 30 ||
             (std::ranges::count(faults, 20) == 1 && simnet::hash_bytes(text) % 3 == 0);
    };
    const traces::Needed found = traces::find_needed(
        failing_with(30), [&](const Kept& faults) { return verdict_if(fails(faults)); });
    ASSERT_TRUE(found.without);
    EXPECT_TRUE(fails(found.faults)) << system;
    for (const std::size_t fault : found.faults) {
      Kept rest = found.faults;
      std::erase(rest, fault);
      EXPECT_FALSE(fails(rest)) << system;
    }
  }
}

TEST(Causes, AnotherFailureIsNotThisOne) {
  const traces::Needed found = traces::find_needed(failing_with(8), [](const Kept& faults) {
    traces::Verdict verdict = verdict_if(true);
    verdict.property = std::ranges::count(faults, 4) == 1 ? "S3" : "S9";
    return verdict;
  });
  EXPECT_EQ(found.faults, Kept{4});
  ASSERT_TRUE(found.without);
  EXPECT_EQ(found.without->at(0).property, "S9");
}

TEST(Causes, AFaultThatOnlyChangesTheNumbersOfAnAbortIsNotNeeded) {
  const auto experiment = [](const Kept& faults) {
    traces::Verdict verdict;
    if (std::ranges::count(faults, 4) == 1) {
      verdict.outcome = traces::Outcome::aborted;
      verdict.message = "row " + std::to_string(3 * faults.size()) + " is missing";
    }
    return verdict;
  };
  traces::Trace trace = failing_with(6);
  trace.verdict = experiment({0, 1, 2, 3, 4, 5});
  EXPECT_EQ(traces::find_needed(trace, experiment).faults, Kept{4});
}

TEST(Causes, ABudgetThatEndsLeavesAFailureAndNoClaim) {
  Needs whole{{5, 40}};
  traces::find_needed(failing_with(64), std::ref(whole));
  for (std::size_t runs = 0; runs < whole.tried.size(); ++runs) {
    Needs needs{whole.all, runs};
    const traces::Needed found = traces::find_needed(failing_with(64), std::ref(needs));
    EXPECT_FALSE(found.without) << runs;
    EXPECT_TRUE(std::ranges::includes(found.faults, whole.all)) << runs;
  }
}

TEST(Causes, ACheckStopsAtTheFirstFaultThatIsNotNeeded) {
  Needs some{{0, 1}};
  EXPECT_FALSE(traces::check_needed(failing_with(40), std::ref(some)).without);
  EXPECT_EQ(some.tried.size(), 2U);
  Needs mended{{40}};
  EXPECT_FALSE(traces::check_needed(failing_with(40), std::ref(mended)).without);
  EXPECT_EQ(mended.tried.size(), 1U);
  EXPECT_TRUE(traces::check_needed(failing_with(2), Needs{{0, 1}}).without);
  EXPECT_FALSE(traces::check_needed(failing_with(3, 1'500'000), Needs{{0, 1}}).without);
}

}  // namespace
}  // namespace traces_test
