#include "properties/lottery/evidence/reply_difference.h"

#include <gtest/gtest.h>

namespace properties {
namespace {

TEST(ReplyDifference, OnlyTheMembersThatDiffer) {
  EXPECT_EQ(reply_difference({200, R"({"jobs":[{"job":"wins","attempt":1}],"user":"ann"})"},
                             {200, R"({"jobs":[{"job":"prizes","attempt":1}],"user":"ann"})"}),
            R"(200 with "wins" as jobs/0/job where the rules say "prizes")");
  EXPECT_EQ(reply_difference({200, R"({"a":1})"}, {200, R"({"a":1,"b":2})"}),
            "200 with nothing as b where the rules say 2");
}

TEST(ReplyDifference, ManyAreCounted) {
  EXPECT_EQ(reply_difference({200, R"({"a":1,"b":1,"c":1,"d":1,"e":1})"},
                             {200, R"({"a":2,"b":2,"c":2,"d":2,"e":2})"}),
            "200 with 1 as a where the rules say 2, 1 as b where the rules say 2, 1 as c where the "
            "rules say 2, and 2 more");
}

TEST(ReplyDifference, RepliesOfAnotherStatusAreToldWhole) {
  EXPECT_EQ(reply_difference({200, R"({"a":1})"}, {409, R"({"error":"fenced"})"}),
            R"(200 {"a":1} where the rules say 409 {"error":"fenced"})");
  EXPECT_EQ(reply_difference({200, "no JSON"}, {200, "{}"}),
            "200 no JSON where the rules say 200 {}");
}

}  // namespace
}  // namespace properties
