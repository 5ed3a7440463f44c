// When a caller may ask the next server, and what travels with a call.
#include "system/traffic/caller.h"

#include <gtest/gtest.h>

#include <optional>

#include "system/env/async.h"
#include "system/traffic/callers.h"
#include "tests/support/sim_machines.h"

namespace {

using namespace std::chrono_literals;
using Outcome = traffic::FrameCaller::Outcome;

env::awaitable<std::string> answer(env::Env* env, std::vector<env::Duration>* left,
                                   env::Instant deadline) {
  left->push_back(deadline - env->now());
  co_await env::sleep_for(*env, std::chrono::milliseconds(env->setting("takes_ms", 1)));
  co_return "yes";
}

env::awaitable<void> call(traffic::FrameCaller* caller, std::string key, env::Instant deadline,
                          std::optional<Outcome>* outcome) {
  *outcome = co_await caller->call(std::move(key), "do it", deadline);
}

// "left" calls two ports of "right", the second of which may be closed.
class CallerTest : public ::testing::Test {
 protected:
  void open(std::uint16_t port) {
    rpc::serve_frames(machines.right(), port, [this](std::string, env::Instant deadline) {
      return answer(&machines.right(), &left_of_calls, deadline);
    });
  }
  Outcome call(env::Duration timeout) {
    std::optional<Outcome> outcome;
    env::spawn(machines.left(), ::call(&caller, "key", machines.left().now() + timeout, &outcome));
    machines.run(timeout + 1s);
    EXPECT_TRUE(outcome.has_value());
    return std::move(*outcome);
  }

  support::SimMachines machines;
  std::vector<env::Duration> left_of_calls;
  traffic::FrameCaller caller{machines.left(), {{{"right", 1}, 0}, {{"right", 2}, 1}}};
};

TEST_F(CallerTest, TheNextServerIsAskedWhenNoConnectionCouldBeMade) {
  open(2);
  const Outcome outcome = call(5s);
  ASSERT_TRUE(outcome.response);
  EXPECT_EQ(*outcome.response, "yes");
  EXPECT_EQ(outcome.asked, 2u);
}

TEST_F(CallerTest, ARequestThatMayHaveArrivedGoesNowhereElse) {
  open(1);
  open(2);
  machines.right_host().set("takes_ms", 60'000);
  const Outcome outcome = call(2s);
  EXPECT_FALSE(outcome.response);
  EXPECT_TRUE(outcome.may_have_acted);
  EXPECT_EQ(left_of_calls.size(), 1u);
}

TEST_F(CallerTest, TheServerLearnsHowLongTheCallerWaits) {
  open(1);
  call(3s);
  ASSERT_EQ(left_of_calls.size(), 1u);
  EXPECT_LE(left_of_calls.front(), 3s);
  EXPECT_GT(left_of_calls.front(), 2900ms);
}

TEST_F(CallerTest, ManyCallsAtOnceOpenTheirConnectionsByAndBy) {
  open(1);
  std::vector<std::optional<Outcome>> outcomes(400);
  for (std::optional<Outcome>& outcome : outcomes) {
    env::spawn(machines.left(), ::call(&caller, "key", machines.left().now() + 5s, &outcome));
  }
  machines.run(6s);
  for (const std::optional<Outcome>& outcome : outcomes) {
    EXPECT_TRUE(outcome && outcome->response);
  }
  ASSERT_EQ(left_of_calls.size(), 400u);
  EXPECT_LT(left_of_calls[200], left_of_calls.front() - 5ms);
}

TEST_F(CallerTest, NobodyAtAll) {
  const Outcome outcome = call(5s);
  EXPECT_FALSE(outcome.response);
  EXPECT_FALSE(outcome.may_have_acted);
}

}  // namespace
