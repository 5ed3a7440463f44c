#include "properties/engine/processes/apart.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <system_error>
#include <utility>

#include "faults/input.h"
#include "properties/engine/processes/hang_limit.h"
#include "properties/engine/processes/hang_watch.h"
#include "properties/engine/processes/snapshot.h"

namespace traces {
namespace {

constexpr int kWatchEvery_ms = 50;

using runs::watch_clock_us;

// Leaves the status for end_of().
bool has_exited(const Child& child) {
  siginfo_t info{};
  return waitid(P_PID, static_cast<id_t>(child.pid), &info, WEXITED | WNOHANG | WNOWAIT) != 0 ||
         info.si_pid != 0;
}

// All that the child writes. Null: it hung, and was killed. `limit_s`: 0 is no limit.
std::optional<std::string> read_all(const Child& child, unsigned limit_s,
                                    const std::function<bool()>& gives_up = {}) {
  HangWatch watch(child.pid, std::int64_t{limit_s} * 1'000'000, watch_clock_us());
  const auto killed = [&] {
    const bool hangs = (limit_s != 0 && watch.hangs(watch_clock_us())) || (gives_up && gives_up());
    if (hangs) {
      kill_family(child.pid);
    }
    return hangs;
  };
  std::string text;
  char buffer[1 << 16];
  for (;;) {
    pollfd file{child.answer, POLLIN, 0};
    if ((limit_s == 0 && !gives_up) || poll(&file, 1, kWatchEvery_ms) > 0) {
      const ssize_t got = read(child.answer, buffer, sizeof buffer);
      if (got > 0) {
        text.append(buffer, static_cast<std::size_t>(got));
      } else if (got == 0 || errno != EINTR) {
        break;
      }
    }
    if (killed()) {
      return std::nullopt;
    }
  }
  // Nearly always the pipe has closed because the child is ending, but it may hang afterwards.
  for (useconds_t pause_us = 50; limit_s != 0 && !has_exited(child);) {
    if (killed()) {
      return std::nullopt;
    }
    usleep(pause_us);
    pause_us = std::min<useconds_t>(2 * pause_us, kWatchEvery_ms * 1000);
  }
  return text;
}

// Returns the status from waitpid().
int end_of(const Child& child) {
  close(child.answer);
  int status = 0;
  while (waitpid(child.pid, &status, 0) < 0 && errno == EINTR) {
  }
  return status;
}

}  // namespace

// The child leaves by _Exit(), so that no destructor of the parent's objects runs there.
Child start_child(const std::function<void(int answer)>& body) {
  int ends[2] = {-1, -1};
  std::fflush(nullptr);  // otherwise the child would print buffered output again
  const pid_t parent = getpid();
  const pid_t pid = pipe2(ends, O_CLOEXEC) == 0 ? fork() : -1;
  if (pid == 0) {
    close(ends[0]);
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    const rlimit none{0, 0};
    setrlimit(RLIMIT_CORE, &none);
    std::signal(SIGALRM, SIG_DFL);
    try {
      if (getppid() == parent) {  // else it died before prctl()
        body(ends[1]);
        std::_Exit(EXIT_SUCCESS);
      }
    } catch (...) {
    }
    std::_Exit(EXIT_FAILURE);
  }
  const int error = errno;
  close(ends[1]);
  if (pid < 0) {
    close(ends[0]);
    throw std::system_error(error, std::generic_category(), "a process cannot be started");
  }
  return {pid, ends[0]};
}

void send_answer(int answer, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t wrote = write(answer, bytes.data(), bytes.size());
    if (wrote < 0 && errno != EINTR) {
      std::_Exit(EXIT_FAILURE);
    }
    bytes.remove_prefix(wrote > 0 ? static_cast<std::size_t>(wrote) : 0);
  }
}

std::optional<std::string> output_of(std::vector<std::string> command, int limit_s) {
  if (access(command.front().c_str(), X_OK) != 0) {
    throw faults::InputError(command.front() + " cannot be started");
  }
  const Child child = start_child([&](int answer) {
    std::vector<char*> words(command.size() + 1);
    std::ranges::transform(command, words.begin(), [](std::string& word) { return word.data(); });
    dup2(answer, STDOUT_FILENO);
    dup2(open("/dev/null", O_WRONLY | O_CLOEXEC), STDERR_FILENO);
    execv(words.front(), words.data());
  });
  std::optional<std::string> output = read_all(child, static_cast<unsigned>(limit_s));
  end_of(child);
  return output;
}

double processor_spent_s() {
  double spent_s = copied_guests_spent_s();
  for (const int who : {RUSAGE_SELF, RUSAGE_CHILDREN}) {
    rusage usage{};
    getrusage(who, &usage);
    for (const timeval& time : {usage.ru_utime, usage.ru_stime}) {
      spent_s += static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_usec) / 1e6;
    }
  }
  return spent_s;
}

Apart::Apart(const std::function<std::string()>& work, unsigned limit_s)
    : child_(start_child([&](int answer) {
        const itimerval limit{{}, {limit_s, 0}};
        setitimer(ITIMER_PROF, &limit, nullptr);
        send_answer(answer, work());
      })),
      limit_s_(limit_s) {}

Apart::~Apart() {
  if (child_.pid > 0) {
    kill(child_.pid, SIGKILL);
    end_of(child_);
  }
}

std::optional<std::string> Apart::wait() { return wait_unless({}); }

std::optional<std::string> Apart::wait_unless(const std::function<bool()>& gives_up) {
  std::optional<std::string> text = read_all(child_, limit_s_, gives_up);
  return end_of(std::exchange(child_, {})) == 0 ? std::move(text) : std::nullopt;
}

}  // namespace traces
