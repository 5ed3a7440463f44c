// A job that a fork of a server does for a worker ends, crashes and hangs like that worker.
#include "properties/engine/processes/fork_server.h"

#include <gtest/gtest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstdlib>

#include "properties/engine/processes/apart.h"
#include "properties/engine/processes/workers.h"

namespace fork_server_test {
namespace {

using traces::Channel;

class ForkServer : public testing::Test {
 protected:
  void TearDown() override {
    requests_.hang_up();
    int status = -1;
    waitpid(server_, &status, 0);
    EXPECT_EQ(status, 0);
  }

  void start_server(const traces::ForkWork& work, useconds_t busy_us = 0) {
    std::pair<Channel, Channel> ends = Channel::make();
    const traces::Child child = traces::start_child([&](int) {
      usleep(busy_us);
      traces::serve_forks(ends.second, work);
    });
    close(child.answer);
    server_ = child.pid;
    requests_ = std::move(ends.first);
    requests_.keep_in_workers();
  }
  void start_server_of(const std::function<void(const Channel&)>& job, useconds_t busy_us = 0) {
    start_server({.job = job, .server = {}}, busy_us);
  }

  // The worker answers with the first message of the job.
  runs::EndedJob ask(std::int64_t hang_after_us = 0) {
    runs::Workers workers({});
    workers.start({.work = [&] { return traces::ServedJob(requests_).receive().value_or("none"); },
                   .is_isolated = true,
                   .hang_after_us = hang_after_us});
    std::vector<runs::EndedJob> ended;
    while (ended.empty()) {
      ended = workers.wait();
    }
    return ended.front();
  }

  pid_t server_ = -1;
  Channel requests_;
};

TEST_F(ForkServer, EachJobBeginsWithTheStateOfTheServer) {
  int count = 0;
  start_server_of([&](const Channel& asker) { asker.send(std::to_string(++count)); });
  EXPECT_EQ(ask().answer, "1");
  EXPECT_EQ(ask().answer, "1");
}

TEST_F(ForkServer, AJobMayEndWithoutAnAnswer) {
  start_server_of([](const Channel&) {});
  EXPECT_EQ(ask().answer, "none");
}

TEST_F(ForkServer, AFurtherServerHasAStateOfItsOwn) {
  std::string state = "first";
  traces::ForkWork work{.job = [&](const Channel& asker) { asker.send(state); }, .server = {}};
  work.server = [&](const std::string& text, const Channel& requests) {
    state = text;
    traces::serve_forks(requests, work);
  };
  start_server(work);
  const std::pair<Channel, Channel> ends = Channel::make();
  traces::ask_for_server(requests_, "second", ends.second);
  EXPECT_EQ(traces::ServedJob(ends.first).receive(), "second");
  EXPECT_EQ(ask().answer, "first");
  ends.first.hang_up();
}

TEST_F(ForkServer, TheWorkerDiesLikeItsJobAndHasItsOutput) {
  start_server_of([](const Channel&) {
    traces::send_answer(STDERR_FILENO, "last words\n");
    std::abort();
  });
  const runs::EndedJob ended = ask();
  EXPECT_FALSE(ended.answer);
  EXPECT_EQ(WTERMSIG(ended.status), SIGABRT);
  EXPECT_TRUE(ended.diagnostics.starts_with("last words\n")) << ended.diagnostics;
}

TEST_F(ForkServer, AJobThatComputesWithoutEndHangs) {
  start_server_of([](const Channel&) {
    while (getppid() != 0) {
    }
  });
  EXPECT_TRUE(ask(100'000).has_hung);
}

TEST_F(ForkServer, AJobThatIsBlockedHangs) {
  start_server_of([](const Channel&) { pause(); });
  EXPECT_TRUE(ask(50'000).has_hung);
}

// For twice as long as a worker may sleep.
TEST_F(ForkServer, NeitherABusyServerNorASlowJobHangs) {
  start_server_of(
      [](const Channel& asker) {
        for (int i = 0; i < 160; ++i) {
          usleep(5000);
        }
        asker.send("done");
      },
      800'000);
  EXPECT_EQ(ask(100'000).answer, "done");
}

TEST_F(ForkServer, AJobEndsWithItsAsker) {
  start_server_of([](const Channel& asker) {
    asker.send(std::to_string(getpid()));
    pause();
  });
  const pid_t job = std::stoi(ask().answer.value_or(""));
  while (kill(job, 0) == 0) {  // a survivor makes the test time out
    usleep(1000);
  }
}

}  // namespace
}  // namespace fork_server_test
