// A request comes with a channel. For a job its text is empty, and the fork first sends its pid
// over that channel. If the fork dies, the server sends kDied there, with the status and the
// output.
#include "properties/engine/processes/fork_server.h"

#include <poll.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <list>
#include <vector>

#include "properties/engine/processes/apart.h"
#include "properties/engine/processes/crash_report.h"
#include "properties/engine/processes/hang_watch.h"
#include "properties/engine/processes/output.h"

namespace traces {
namespace {

constexpr std::string_view kDied("\0died", 5);
constexpr int kWakeEvery_ms = 20;

struct RunningJob {
  Child child;  // its pipe carries the output
  Channel asker;
  fuzz::Output output;
};

int status_of(pid_t child) {
  int status = 0;
  while (waitpid(child, &status, 0) < 0 && errno == EINTR) {
  }
  return status;
}

// An exception ends it as it would end a worker. HangWatch follows a pidfd only to another process
// group.
void do_job(const ForkWork& work, const Channel& asker, int output) noexcept {
  dup2(output, STDOUT_FILENO);
  dup2(output, STDERR_FILENO);
  fuzz::report_crashes();
  setpgid(0, 0);
  asker.send(std::to_string(getpid()));
  work.job(asker);
}

void end_job(const RunningJob& job) {
  close(job.child.answer);
  if (const int status = status_of(job.child.pid); status != 0) {
    job.asker.send(std::string(kDied) + std::to_string(status) + " " + job.output.text());
  }
  job.asker.hang_up();
}

void kill_job(const RunningJob& job) {
  kill_family(job.child.pid);
  end_job(job);
}

// False: the fork has ended.
bool read_output(RunningJob& job) {
  std::array<char, 4096> buffer{};
  const ssize_t got = read(job.child.answer, buffer.data(), buffer.size());
  if (got > 0) {
    job.output.add(std::string_view(buffer.data(), static_cast<std::size_t>(got)));
  }
  return got > 0 || (got < 0 && errno == EINTR);
}

// Waits until something happens, and removes the jobs that are over. True: `requests` can be read.
bool attend_to(std::list<RunningJob>& jobs, const Channel& requests) {
  std::vector<pollfd> files;
  for (const RunningJob& job : jobs) {
    files.push_back({.fd = job.child.answer, .events = POLLIN, .revents = 0});
    files.push_back({.fd = job.asker.descriptor(), .events = POLLRDHUP, .revents = 0});
  }
  files.push_back({.fd = requests.descriptor(), .events = POLLIN, .revents = 0});
  poll(files.data(), files.size(), -1);
  auto file = files.begin();
  for (auto job = jobs.begin(); job != jobs.end(); file += 2) {
    if (file[1].revents != 0) {
      kill_job(*job);
    } else if (file[0].revents != 0 && !read_output(*job)) {
      end_job(*job);
    } else {
      ++job;
      continue;
    }
    job = jobs.erase(job);
  }
  return file->revents != 0;
}

// `report`: what follows kDied.
[[noreturn]] void die_like_fork(const std::string& report) {
  std::size_t digits = 0;
  const int status = std::stoi(report, &digits);
  send_answer(STDERR_FILENO, std::string_view(report).substr(digits + 1));
  if (WIFSIGNALED(status)) {
    (void)std::signal(WTERMSIG(status), SIG_DFL);
    (void)std::raise(WTERMSIG(status));
  }
  std::_Exit(WEXITSTATUS(status));
}

}  // namespace

void serve_forks(const Channel& requests, const ForkWork& work) {
  std::list<RunningJob> jobs;
  std::vector<pid_t> servers;
  for (;;) {
    if (!attend_to(jobs, requests)) {
      continue;
    }
    Channel along;
    const std::optional<std::string> text = requests.receive(&along);
    if (!text) {
      break;
    }
    if (text->empty()) {
      const Child child = start_child([&](int output) { do_job(work, along, output); });
      jobs.push_back({.child = child, .asker = std::move(along), .output = {}});
    } else {
      const Child child = start_child([&](int) { work.server(*text, along); });
      close(child.answer);
      servers.push_back(child.pid);
    }
  }
  for (const RunningJob& job : jobs) {
    kill_job(job);
  }
  for (const pid_t server : servers) {
    status_of(server);
  }
}

void ask_for_server(const Channel& server, const std::string& text, const Channel& requests) {
  server.send(text, &requests);
}

ServedJob::ServedJob(const Channel& server) {
  std::pair<Channel, Channel> ends = Channel::make();
  channel_ = std::move(ends.first);
  server.send("", &ends.second);
  ends.second = {};
  // A new server may still be busy. Who wakes now and then does not look blocked to a HangWatch.
  pollfd file{.fd = channel_.descriptor(), .events = POLLIN, .revents = 0};
  while (poll(&file, 1, kWakeEvery_ms) <= 0) {
  }
  if (const std::optional<std::string> pid = receive()) {
    pidfd_ = static_cast<int>(syscall(SYS_pidfd_open, std::stoi(*pid), 0));
  }
}

ServedJob::~ServedJob() {
  if (pidfd_ >= 0) {
    close(pidfd_);
  }
}

std::optional<std::string> ServedJob::receive(Channel* end) const {
  std::optional<std::string> message = channel_.receive(end);
  if (message && message->starts_with(kDied)) {
    die_like_fork(message->substr(kDied.size()));
  }
  return message;
}

}  // namespace traces
