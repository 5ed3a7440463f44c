// Properties on inputs drawn at random, as GoogleTest's cases. The same inputs in every run, so
// that a failure is a change's own; RC_PARAMS="seed=N" asks for others.
#pragma once

#include <gtest/gtest.h>
#include <rapidcheck.h>

#include <cstdlib>
#include <functional>
#include <string>

#include "properties/lottery/generators/check.h"
#include "simnet/digest.h"

namespace properties {

inline std::string name_of_this_test() {
  const auto* const test = testing::UnitTest::GetInstance()->current_test_info();
  return std::string(test->test_suite_name()) + "/" + test->name();
}

// The N of RC_PARAMS="seed=N"; by default 1.
inline std::uint64_t asked_seed() {
  const char* const params = std::getenv("RC_PARAMS");
  const std::string text = std::string(" ") + (params == nullptr ? "" : params);
  return text.find(" seed") == std::string::npos ? 1 : rc::detail::configuration().testParams.seed;
}

// Each test gets other inputs from a seed.
inline void expect_of_any(int cases, const std::function<void()>& property) {
  const std::string name = name_of_this_test();
  const std::uint64_t seed = simnet::hash_bytes(name + std::to_string(asked_seed()));
  EXPECT_EQ(check({name, cases, seed}, property).failure, "");
}

}  // namespace properties
