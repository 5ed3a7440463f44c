#include "system/probe/tracepoint.h"

#include <gtest/gtest.h>

#include <vector>

namespace probe {
namespace {

TracepointScope::Listener collect_ints(std::vector<int>& seen) {
  return [&seen](const Tracepoint& point) {
    seen.push_back(point.as<int>() != nullptr ? *point.as<int>() : -1);
  };
}

TEST(Tracepoints, AValueIsSeenOnlyAsItsOwnType) {
  std::vector<int> seen;
  const TracepointScope scope(collect_ints(seen));
  tracepoint(7);
  tracepoint(7U);
  EXPECT_EQ(seen, (std::vector{7, -1}));
}

TEST(Tracepoints, OnlyTheInnermostLivingScopeListens) {
  std::vector<int> outer;
  std::vector<int> inner;
  {
    const TracepointScope outer_scope(collect_ints(outer));
    {
      const TracepointScope inner_scope(collect_ints(inner));
      tracepoint(1);
    }
    tracepoint(2);
  }
  tracepoint(3);
  EXPECT_EQ(inner, std::vector{1});
  EXPECT_EQ(outer, std::vector{2});
}

}  // namespace
}  // namespace probe
