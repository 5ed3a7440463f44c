#include "traces/runs/pool.h"

#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>

#include "traces/text.h"

namespace fuzz {
namespace {

constexpr std::uint64_t kAnswerMax_bytes = 256 << 20;

// Reads what is available. False: the other end is closed, so nothing more will come.
template <class Take>
bool drain(int file, const Take& take) {
  char buffer[16 << 10];
  for (;;) {
    const ssize_t got = read(file, buffer, sizeof buffer);
    if (got > 0) {
      take(std::string_view(buffer, static_cast<std::size_t>(got)));
    } else if (got == 0 || (errno != EINTR && errno != EAGAIN)) {
      return false;
    } else if (errno == EAGAIN) {
      return true;
    }
  }
}

}  // namespace

void Pool::start(const Task& task) {
  if (subject_.prepare) {
    subject_.prepare(task);
  }
  Running running;
  running.task = task;
  running.started_us = clock_();
  running.worker = start_worker(subject_, task);
  running.watch.emplace(running.worker.pid, options_.hang_after_us, running.started_us,
                        options_.processor_us);
  running_.push_back(std::move(running));
}

void Pool::read_answer(Running& running) {
  if (!running.silent) {
    running.silent = !drain(running.worker.answer,
                            [&](std::string_view bytes) { running.answer.append(bytes); });
  }
}

void Pool::read_output(Running& running) {
  drain(running.worker.output, [&](std::string_view bytes) { running.output.add(bytes); });
}

std::optional<std::string> Pool::answer_of(const Running& running) {
  std::uint64_t size = 0;
  if (running.answer.size() < sizeof size) {
    return std::nullopt;
  }
  std::memcpy(&size, running.answer.data(), sizeof size);
  if (size > kAnswerMax_bytes || running.answer.size() - sizeof size < size) {
    return std::nullopt;
  }
  return running.answer.substr(sizeof size, size);
}

void Pool::listen(int timeout_ms) {
  std::vector<pollfd> files;
  for (const Running& running : running_) {
    // A closed pipe would end every poll at once, so a silent worker is only checked every 5 ms.
    files.push_back({running.silent ? -1 : running.worker.answer, POLLIN, 0});
    files.push_back({running.silent ? -1 : running.worker.output, POLLIN, 0});
    timeout_ms = running.silent ? std::min(timeout_ms, 5) : timeout_ms;
  }
  poll(files.data(), files.size(), timeout_ms);
}

bool Pool::over(Running& running, int& status) {
  read_answer(running);
  read_output(running);
  if (answer_of(running)) {
    kill(running.worker.pid,
         SIGKILL);  // the answer is complete, so the worker has nothing left to do
    return waitpid(running.worker.pid, &status, 0) == running.worker.pid;
  }
  if (running.silent && waitpid(running.worker.pid, &status, WNOHANG) == running.worker.pid) {
    return true;
  }
  if (!running.watch->hangs(clock_())) {
    return false;
  }
  running.killed = true;
  traces::kill_family(running.worker.pid);
  return waitpid(running.worker.pid, &status, 0) == running.worker.pid;
}

Ending Pool::ending(Running& running, int status) {
  read_answer(running);
  read_output(running);
  close(running.worker.answer);
  close(running.worker.output);
  Ending ending;
  ending.task = running.task;
  ending.wall_us = clock_() - running.started_us;
  ending.diagnostics = running.output.text();
  if (const std::optional<std::string> answer = answer_of(running)) {
    ending.result = result_from_text(*answer);
  }
  ending.how = ending.result         ? How::answered
               : running.killed      ? How::hung
               : WIFSIGNALED(status) ? How::signalled
                                     : How::exited;
  ending.number = WIFSIGNALED(status) ? WTERMSIG(status) : WEXITSTATUS(status);
  return ending;
}

std::vector<Ending> Pool::wait(int timeout_ms) {
  listen(timeout_ms);
  std::vector<Ending> endings;
  for (auto it = running_.begin(); it != running_.end();) {
    int status = 0;
    if (!over(*it, status)) {
      ++it;
      continue;
    }
    Ending ended = ending(*it, status);
    if (ended.was_killed() && !it->is_second_try) {
      traces::say(stderr,
                  "drawproof: note: signal 9 (SIGKILL) has ended a run, perhaps for lack of "
                  "memory. It is made again\n");
      start(ended.task);
      running_.back().is_second_try = true;
    } else {
      endings.push_back(std::move(ended));
    }
    it = running_.erase(it);
  }
  return endings;
}

void Pool::stop() {
  for (Running& running : running_) {
    kill(running.worker.pid, SIGKILL);
    waitpid(running.worker.pid, nullptr, 0);
    close(running.worker.answer);
    close(running.worker.output);
  }
  running_.clear();
}

}  // namespace fuzz
