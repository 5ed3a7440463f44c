// Holds what a universe costs to a budget. Counts are the same in every run of a seed, so a change
// that makes universes dearer fails here, also on a noisy machine.
#include "properties/lottery/universe/cost.h"

#include <gtest/gtest.h>

#include "properties/lottery/universe/universe.h"
#include "system/rpc/codec.h"
#include "tests/support/directories.h"

namespace properties {
namespace {

using faults::Json;

Json cost_of(const Scenario& scenario, std::int64_t seeds) {
  Json sum = rpc::to_json(Cost());
  for (std::int64_t i = 1; i <= seeds; ++i) {
    const auto seed = static_cast<std::uint64_t>(i);
    Universe universe(scenario, seed, draw_plan(scenario, seed), draw_workload(scenario, seed));
    const Report report = universe.run({});
    EXPECT_EQ(report.verdict, Verdict::holds) << "seed " << seed;
    const Json cost = rpc::to_json(report.cost);
    for (const auto& [count, value] : cost.items()) {
      sum[count] = sum[count].get<std::uint64_t>() + value.get<std::uint64_t>();
    }
  }
  return sum;
}

TEST(Cost, UniversesStayWithinTheirBudget) {
  const std::string file = support::source_directory() + "/properties/budget.json";
  const Json budget = faults::read_json_file(file);
  for (const Json& row : budget.at("budgets")) {
    const auto name = row.at("scenario").get<std::string>();
    const Json cost = cost_of(load_scenario(name), row.at("seeds"));
    const auto purchases = cost.at("purchases").get<std::uint64_t>();
    ASSERT_GT(purchases, 0u);
    for (const auto& [count, most] : row.at("per_purchase_at_most").items()) {
      const std::uint64_t spent = cost.at(count).get<std::uint64_t>() / purchases;
      EXPECT_LE(spent, most.get<std::uint64_t>())
          << name << " needs more " << count << " for a purchase. Find out why. If it is worth it, "
          << "raise the figure in properties/budget.json and say so in the commit";
      EXPECT_GE(spent * 10, most.get<std::uint64_t>() * 7)
          << name << " needs far fewer " << count << ": lower the figure in properties/budget.json";
    }
  }
}

}  // namespace
}  // namespace properties
