// Helpers for facts about several processes.
#pragma once

#include <sys/wait.h>

#include "tests/simnet/facts/facts.h"

namespace facts {

// The child ends with what `work` returns.
template <class Work>
pid_t child(Work work) {
  const pid_t id = must(fork());
  if (id == 0) {
    _exit(static_cast<int>(work()));
  }
  return id;
}

inline std::string end_of(pid_t id, int options = 0) {
  int status = 0;
  const pid_t found = waitpid(id, &status, options);
  return found < 0             ? error_name(errno)
         : found == 0          ? "nothing yet"
         : WIFEXITED(status)   ? "exit " + std::to_string(WEXITSTATUS(status))
         : WIFSIGNALED(status) ? std::string("killed by ") + sigabbrev_np(WTERMSIG(status))
         : WIFSTOPPED(status)  ? std::string("stopped by ") + sigabbrev_np(WSTOPSIG(status))
                               : "continued";
}

inline pid_t sleeping_child() {
  return child([] { return sleep(100); });
}

}  // namespace facts
