// The simulated world is as harsh as Linux, and no harsher.
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "tests/support/directories.h"
#include "traces/trial/guest.h"
#include "traces/trial/holds.h"

namespace habits_test {
namespace {

using faults::Kind;

struct Habit {
  const char* name;
  std::vector<Kind> faults;
  const char* mistake;
};

trial::Trial trial_of(const Habit& habit, const char* form) {
  const guests::Program program{.file = support::build_directory() + "/habits.guest",
                                .arguments = {habit.name, form}};
  const auto begin = [program](trial::Run& run) {
    const auto judge = [&run](simnet::Host& /*host*/, const std::string& line) {
      run.violated("nothing goes wrong", line);
    };
    run.add(
        {.name = "box", .program = trial::guest(run, program, judge), .standing = {.keeps = true}});
    return std::make_unique<trial::Scene>();
  };
  return {.name = "habit",
          .begin = begin,
          .lasts = std::chrono::seconds(20),
          .calm = std::chrono::seconds(3),
          .kinds = habit.faults};
}

class Habits : public testing::TestWithParam<Habit> {};

TEST_P(Habits, TheCarefulFormIsNeverAccused) {
  EXPECT_TRUE(trial::holds(trial_of(GetParam(), "careful"), 1, 60));
}

TEST_P(Habits, TheCarelessFormIsCaught) {
  const trial::Swept swept =
      trial::sweep(trial_of(GetParam(), "careless"), {.first = 1, .last = 60});
  ASSERT_EQ(swept.findings.size(), 1U);
  EXPECT_TRUE(swept.findings.front().message.ends_with(GetParam().mistake))
      << swept.findings.front().message;
}

INSTANTIATE_TEST_SUITE_P(
    All, Habits,
    testing::Values(Habit{"sync", {Kind::disk_error, Kind::power_loss}, "a page is gone"},
                    Habit{"append", {Kind::disk_full}, "the log has another size"},
                    Habit{"list", {}, "the names have another order"},
                    Habit{"wait", {Kind::pause}, "the wait failed"},
                    Habit{"direct", {}, "no write is aligned"},
                    Habit{"reserve", {Kind::disk_full}, "there is no room"}),
    [](const testing::TestParamInfo<Habit>& each) {
      return each.param.name + std::to_string(each.index);
    });

}  // namespace
}  // namespace habits_test
