#include <gtest/gtest.h>

#include "traces/lottery/commands/operators/answers.h"

namespace traces_test {
namespace {

TEST(Load, CountsAPurchaseOnceHoweverOftenItsBuyerHearsOfIt) {
  cli::Answers answers;
  lottery::ClientReplied reply;
  reply.user = "ann";
  reply.operation = "pay";
  reply.status = 200;
  reply.body = R"({"purchase":"p1.0","state":"CONFIRMED"})";
  EXPECT_TRUE(answers.add(reply));
  EXPECT_FALSE(answers.add(reply));
  reply.body = R"({"purchase":"p2.0","state":"CONFIRMED"})";
  EXPECT_TRUE(answers.add(reply));
}

}  // namespace
}  // namespace traces_test
