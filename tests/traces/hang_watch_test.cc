// Only processor time, or a sleep that nothing ends, makes a process hang.
#include "properties/engine/processes/hang_watch.h"

#include <gtest/gtest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <thread>

#include "properties/engine/processes/apart.h"

namespace hang_watch_test {
namespace {

constexpr std::int64_t kLimit_us = 60'000'000;

void spin() {
  for (volatile bool stop = false; !stop;) {
  }
}

void block() {
  for (;;) {
    pause();
  }
}

void wait_for_child(void (*work)()) {
  traces::start_child([&](int) { work(); });
  wait(nullptr);
}

class Watched {
 public:
  explicit Watched(void (*work)()) : child_(traces::start_child([&](int) { work(); })) {}
  ~Watched() {
    traces::kill_family(child_.pid);
    waitpid(child_.pid, nullptr, 0);
    close(child_.answer);
  }
  Watched(const Watched&) = delete;
  Watched& operator=(const Watched&) = delete;

  pid_t pid() const { return child_.pid; }

  // An hour seems to pass between two looks.
  bool hangs_within(int looks) const {
    traces::HangWatch watch(child_.pid, kLimit_us, 0);
    for (std::int64_t look = 1; look <= looks; ++look) {
      usleep(2000);
      if (watch.hangs(look * 3'600'000'000)) {
        return true;
      }
    }
    return false;
  }

 private:
  traces::Child child_;
};

TEST(HangWatch, NoTimeOnTheClockMakesAWorkingProcessHang) {
  EXPECT_FALSE(Watched(spin).hangs_within(100));
  EXPECT_FALSE(Watched([] { std::thread(spin).join(); }).hangs_within(100));
  EXPECT_FALSE(Watched([] { wait_for_child(spin); }).hangs_within(100));
}

TEST(HangWatch, AStoppedProcessDoesNotHang) {
  const Watched watched(block);
  kill(watched.pid(), SIGSTOP);
  EXPECT_FALSE(watched.hangs_within(100));
  EXPECT_FALSE(Watched([] { wait_for_child([] { raise(SIGSTOP); }); }).hangs_within(100));
}

TEST(HangWatch, ABlockedProcessHangs) {
  EXPECT_TRUE(Watched(block).hangs_within(10'000));
  EXPECT_TRUE(Watched([] { std::thread(block).join(); }).hangs_within(10'000));
  EXPECT_TRUE(Watched([] { wait_for_child(block); }).hangs_within(10'000));
}

TEST(HangWatch, TheTimeInWhichTheWatcherDidNotRunDoesNotCount) {
  EXPECT_FALSE(Watched(block).hangs_within(10));
}

TEST(HangsApart, WorkThatIsStoppedForLongAnswers) {
  const auto work = [] {
    const pid_t stopped = getpid();
    traces::start_child([&](int) {
      kill(stopped, SIGSTOP);
      usleep((traces::kWaitsPerLimit + 1) * 1'000'000);
      kill(stopped, SIGCONT);
    });
    wait(nullptr);
    return std::string("done");
  };
  EXPECT_EQ(traces::Apart(work, 1).wait(), "done");
}

TEST(HangsApart, WorkThatIsBlockedIsEndedAlsoWithoutItsPipe) {
  const auto work = [] {
    close_range(3, ~0U, 0);
    block();
    return std::string();
  };
  EXPECT_EQ(traces::Apart(work, 1).wait(), std::nullopt);
}

TEST(HangsApart, AProgramIsLimitedByProcessorTime) {
  EXPECT_EQ(traces::output_of({"/bin/sh", "-c", "sleep 1.5; echo done"}, 1), "done\n");
  EXPECT_EQ(traces::output_of({"/bin/sh", "-c", "(while :; do :; done) & wait"}, 1), std::nullopt);
}

}  // namespace
}  // namespace hang_watch_test
