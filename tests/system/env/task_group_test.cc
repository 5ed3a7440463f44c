#include "system/env/task_group.h"

#include <gtest/gtest.h>

#include <list>

#include <array>
#include <boost/asio/buffer.hpp>

#include "tests/support/sim_machines.h"

namespace {

using namespace std::chrono_literals;
namespace asio = env::asio;

// Counts the coroutines whose frames still live.
class Alive {
 public:
  explicit Alive(int* count) : count_(count) { ++*count_; }
  ~Alive() { --*count_; }
  Alive(const Alive&) = delete;
  Alive& operator=(const Alive&) = delete;

 private:
  int* count_;
};

env::awaitable<void> sleep_again_and_again(env::Env* env, env::Duration pause, int times,
                                           int* alive, int* rounds) {
  const Alive here(alive);
  for (int i = 0; i < times; ++i) {
    co_await env::sleep_for(*env, pause);
    ++*rounds;
  }
}

env::awaitable<void> read_for_ever(env::Env* env, int* alive, env::error_code* end) {
  const Alive here(alive);
  const env::Endpoint to{"right", 9};
  env::Result<env::Stream> stream = co_await env->connect(to, 1s);
  std::array<char, 8> bytes{};
  const auto [error, count] = co_await stream->async_read_some(asio::buffer(bytes), env::use_tuple);
  (void)count;
  *end = error;
}

env::awaitable<void> accept_and_be_silent(env::Env* env) {
  env::Result<std::unique_ptr<env::Listener>> listener = env->listen(9);
  env::Result<env::Stream> stream = co_await (*listener)->accept();
  co_await env::sleep_for(*env, 100s);
}

env::awaitable<void> join(env::TaskGroup* group, env::Instant deadline, std::optional<bool>* all) {
  *all = co_await group->join(deadline);
}

class Tasks : public ::testing::Test {
 protected:
  std::optional<bool> joined_after(env::Duration patience, env::Duration run) {
    std::optional<bool>& all = joins.emplace_back();  // which may end after this call
    env::spawn(left, join(&group, left.now() + patience, &all));
    machines.run(run);
    return all;
  }

  std::list<std::optional<bool>> joins;
  support::SimMachines machines;
  env::Env& left = machines.left();
  env::TaskGroup group{left};
  int alive = 0;
  int rounds = 0;
};

TEST_F(Tasks, JoinWaitsForAllOfThem) {
  group.spawn(sleep_again_and_again(&left, 100ms, 2, &alive, &rounds));
  group.spawn(sleep_again_and_again(&left, 100ms, 5, &alive, &rounds));
  EXPECT_EQ(joined_after(10s, 400ms), std::nullopt);
  EXPECT_EQ(group.size(), 1u);
  EXPECT_EQ(joined_after(10s, 200ms), true);
  EXPECT_EQ(rounds, 7);
  EXPECT_EQ(alive, 0);
}

TEST_F(Tasks, JoinGivesUpAtItsDeadline) {
  group.spawn(sleep_again_and_again(&left, 10s, 1, &alive, &rounds));
  EXPECT_EQ(joined_after(1s, 2s), false);
  EXPECT_EQ(alive, 1);
}

TEST_F(Tasks, CancelEndsWhatWaitsForAClockOrAPeer) {
  env::error_code end;
  env::spawn(machines.right(), accept_and_be_silent(&machines.right()));
  machines.run(10ms);
  group.spawn(sleep_again_and_again(&left, 10s, 9, &alive, &rounds));
  group.spawn(read_for_ever(&left, &alive, &end));
  machines.run(1s);
  EXPECT_EQ(alive, 2);
  group.cancel();
  EXPECT_EQ(joined_after(1s, 10ms), true);
  EXPECT_EQ(alive, 0);
  EXPECT_EQ(end, asio::error::operation_aborted);
  EXPECT_LE(rounds, 1);
}

TEST_F(Tasks, TheGroupTakesNewTasksAfterACancel) {
  group.spawn(sleep_again_and_again(&left, 10s, 1, &alive, &rounds));
  machines.run(1ms);
  group.cancel();
  machines.run(1ms);
  rounds = 0;
  group.spawn(sleep_again_and_again(&left, 1ms, 1, &alive, &rounds));
  EXPECT_EQ(joined_after(1s, 10ms), true);
  EXPECT_EQ(rounds, 1);
}

env::awaitable<void> fail(env::Env* env) {
  co_await env::sleep_for(*env, 1ms);
  throw std::runtime_error("a bug");
}

TEST_F(Tasks, AnExceptionOfATaskEndsTheProcess) {
  group.spawn(fail(&left));
  machines.run(10ms);
  ASSERT_EQ(machines.world().aborts().size(), 1u);
  EXPECT_EQ(machines.world().aborts().front().what, "a bug");
}

}  // namespace
