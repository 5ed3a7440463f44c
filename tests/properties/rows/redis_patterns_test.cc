#include "properties/rows/redis_patterns.h"

#include <gtest/gtest.h>

namespace rows {
namespace {

using Patterns = std::set<std::string>;

Patterns patterns_where(const std::string& condition) {
  return redis_patterns_of("SELECT value FROM redis_keys WHERE " + condition);
}

TEST(RedisPatterns, AreTheKeysThatAConditionDemands) {
  EXPECT_EQ(patterns_where("key = 'a*' AND value < 0"), Patterns{R"(\a\*)"});
  EXPECT_EQ(patterns_where("(db = 0 OR db = 1) AND key IN ('a', 'b')"), (Patterns{"\\a", "\\b"}));
  EXPECT_EQ(patterns_where("key LIKE 'a:_x' GROUP BY key"), Patterns{"[aA]\\:*"});
  EXPECT_EQ(patterns_where("key GLOB 'a[bc]'"), Patterns{"\\a*"});
  EXPECT_EQ(patterns_where("key = 'a' AND value <> (SELECT 1 FROM redis_keys r WHERE r.key = 'b')"),
            (Patterns{"\\a", "\\b"}));
}

TEST(RedisPatterns, AreAllKeysIfAQueryMaySeeOthers) {
  for (const char* const condition :
       {"value < 0", "key = 'a' OR value < 0", "NOT key = 'a'", "key NOT IN ('a')", "key <> 'a'",
        "key = 'a' || field", "key = 'a' COLLATE NOCASE", "key = value", "field = 'key'",
        "value BETWEEN 0 AND key = 'a'", "key = 'a' AND value > (SELECT count(*) FROM redis_keys)",
        "key = 'a' AND EXISTS (SELECT 1 FROM redis_keys b WHERE redis_keys.key = 'a')"}) {
    EXPECT_EQ(patterns_where(condition), Patterns{"*"}) << condition;
  }
  EXPECT_EQ(redis_patterns_of("SELECT 1 FROM redis_keys a, redis_keys b WHERE a.key = 'a'"),
            Patterns{"*"});
}

}  // namespace
}  // namespace rows
