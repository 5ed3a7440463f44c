// Does some work in a process of its own, so that work that crashes or hangs ends nothing else.
#pragma once

#include <sys/types.h>

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace traces {

// A process hangs when it has used up its processor time, so that a busy machine makes nobody hang.
// One that is blocked hangs after so many times as much on the clock (properties/engine/processes/hang_watch.h).
inline constexpr unsigned kWaitsPerLimit = 4;

// The one way in which runs get a process. It is a fork of this one, dies with it, and writes no
// core file. `body` gets the writing end of a pipe; when it returns or throws, the process ends.
// Errors: std::runtime_error if the system cannot start a process.
struct Child {
  pid_t pid = -1;
  int answer = -1;  // the reading end
};
Child start_child(const std::function<void(int answer)>& body);
// In such a process. Ends it when the parent is gone.
void send_answer(int answer, std::string_view bytes);

// Runs another program and returns its standard output. Null: it was killed because it hung, with
// `limit_s` seconds of processor time; 0: no limit. Errors: faults::InputError when there is no
// such program.
std::optional<std::string> output_of(std::vector<std::string> command, int limit_s = 0);

// The processor time of this process and of the children that it has waited for, with their guests.
double processor_spent_s();

class Apart {
 public:
  // `work` returns a text. `limit_s`: the process is killed after this processor time; 0: no limit.
  // With a limit, wait() also kills a process that is blocked.
  // Errors: std::runtime_error if the system cannot start a process.
  explicit Apart(const std::function<std::string()>& work, unsigned limit_s = 0);
  ~Apart();  // kills the process if it still runs
  Apart(const Apart&) = delete;
  Apart& operator=(const Apart&) = delete;

  // Waits for the text. Null: the process crashed or was killed. REQUIRES: called only once.
  std::optional<std::string> wait();
  // The same, but kills the process as soon as `gives_up` returns true.
  std::optional<std::string> wait_unless(const std::function<bool()>& gives_up);

 private:
  Child child_;  // without a pid: it has ended
  unsigned limit_s_ = 0;
};

}  // namespace traces
