#include "properties/engine/processes/workers.h"

#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>

#include "system/text/text.h"

namespace runs {
namespace {

constexpr std::uint64_t kLongestAnswer_bytes = std::uint64_t{1} << 30;

// Reads what is available. False: the other end is closed, so nothing more will come.
bool drain(int file, const std::function<void(std::string_view)>& take) {
  std::array<char, 16 << 10> buffer{};
  for (;;) {
    const ssize_t got = read(file, buffer.data(), buffer.size());
    if (got > 0) {
      take(std::string_view(buffer.data(), static_cast<std::size_t>(got)));
    } else if (got == 0 || (errno != EINTR && errno != EAGAIN)) {
      return false;
    } else if (errno == EAGAIN) {
      return true;
    }
  }
}

void close_pipes(const WorkerProcess& process) {
  close(process.answer);
  close(process.output);
}

bool was_killed_from_outside(const EndedJob& job) {
  return !job.answer && !job.has_hung && WIFSIGNALED(job.status) && WTERMSIG(job.status) == SIGKILL;
}

}  // namespace

void Workers::Running::read_pipes() {
  if (!is_silent) {
    is_silent = !drain(process.answer, [this](std::string_view bytes) { received.append(bytes); });
  }
  drain(process.output, [this](std::string_view bytes) { output.add(bytes); });
}

std::optional<std::string> Workers::Running::answer() const {
  std::uint64_t size = 0;
  if (received.size() < sizeof size) {
    return std::nullopt;
  }
  std::memcpy(&size, received.data(), sizeof size);
  if (size > kLongestAnswer_bytes || received.size() - sizeof size < size) {
    return std::nullopt;
  }
  return received.substr(sizeof size, size);
}

JobId Workers::start(Job job) {
  launch({.id = next_id_, .job = std::move(job)});
  return next_id_++;
}

void Workers::launch(Running running) {
  const Job& job = running.job;
  if (job.prepare) {
    job.prepare();
  }
  running.started_us = options_.clock_us();
  running.process = start_worker_process(job);
  running.watch.emplace(running.process.pid,
                        job.hang_after_us == 0 ? hang_limit().us : job.hang_after_us,
                        running.started_us, options_.processor_us);
  running_.push_back(std::move(running));
}

void Workers::listen(int timeout_ms) {
  std::vector<pollfd> files;
  for (const Running& running : running_) {
    // A closed pipe would end every poll at once, so a silent worker is only checked every 5 ms.
    for (const int file : {running.process.answer, running.process.output}) {
      files.push_back({.fd = running.is_silent ? -1 : file, .events = POLLIN, .revents = 0});
    }
    timeout_ms = running.is_silent ? std::min(timeout_ms, 5) : timeout_ms;
  }
  poll(files.data(), files.size(), timeout_ms);
}

std::optional<EndedJob> Workers::try_to_end(Running& running) const {
  const pid_t pid = running.process.pid;
  int status = 0;
  running.read_pipes();
  bool is_reaped = false;
  if (running.answer()) {
    kill(pid, SIGKILL);  // it has nothing left to do
    is_reaped = waitpid(pid, &status, 0) == pid;
  } else if (running.is_silent && waitpid(pid, &status, WNOHANG) == pid) {
    is_reaped = true;
  } else if (running.watch && running.watch->hangs(options_.clock_us())) {
    running.has_hung = true;
    traces::kill_family(pid);
    is_reaped = waitpid(pid, &status, 0) == pid;
  }
  if (!is_reaped) {
    return std::nullopt;
  }
  running.read_pipes();
  close_pipes(running.process);
  return EndedJob{.id = running.id,
                  .answer = running.answer(),
                  .has_hung = running.has_hung,
                  .status = status,
                  .diagnostics = running.output.text(),
                  .wall_us = options_.clock_us() - running.started_us};
}

std::vector<EndedJob> Workers::wait(int timeout_ms) {
  listen(timeout_ms);
  std::vector<EndedJob> all;
  for (auto it = running_.begin(); it != running_.end();) {
    std::optional<EndedJob> ended = try_to_end(*it);
    if (!ended) {
      ++it;
      continue;
    }
    Running over = std::move(*it);
    it = running_.erase(it);
    if (was_killed_from_outside(*ended) && !over.is_second_try) {
      traces::say(stderr,
                  "drawproof: note: signal 9 (SIGKILL) has ended a run, perhaps for lack of "
                  "memory. It is made again\n");
      launch({.id = over.id, .job = std::move(over.job), .is_second_try = true});
    } else {
      all.push_back(std::move(*ended));
    }
  }
  return all;
}

void Workers::cancel(JobId id) {
  if (const auto it = std::ranges::find(running_, id, &Running::id); it != running_.end()) {
    kill(it->process.pid, SIGKILL);
    waitpid(it->process.pid, nullptr, 0);
    close_pipes(it->process);
    running_.erase(it);
  }
}

void Workers::stop() {
  while (!running_.empty()) {
    cancel(running_.front().id);
  }
}

std::optional<std::string> answer_to(Job job, const std::function<bool()>& gives_up) {
  Workers one({});
  one.start(std::move(job));
  while (!gives_up || !gives_up()) {
    if (std::vector<EndedJob> ended = one.wait(); !ended.empty()) {
      return std::move(ended.front().answer);
    }
  }
  return std::nullopt;
}

}  // namespace runs
