// The processes that check and expand states. Each is a fork with its own copy of the model, so a
// model needs no locks.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "properties/engine/processes/channel.h"
#include "properties/model/model.h"

namespace exhaustive {

// 0: not known.
std::uint64_t resident_bytes(pid_t process);

// What became of some states.
class Expansions {
 public:
  enum class Is : std::uint8_t { failure, goal, unfinished };
  struct Transition {
    std::string_view to;  // normalised
    bool is_dependable = false;
  };

  bool empty() const { return next_ == homes_.size(); }
  // The next state, in the order in which they were given. The views last as long as this.
  Is take(std::vector<Transition>& transitions);

 private:
  friend class Expanders;
  std::vector<std::size_t> homes_;
  std::size_t next_ = 0;
  std::vector<std::string> answers_;
  std::vector<std::string_view> rests_;
};

class Expanders {
 public:
  // Errors, here and below: std::runtime_error if a process cannot start, or has failed.
  Expanders(Model& model, std::size_t jobs);
  Expanders(const Expanders&) = delete;
  Expanders& operator=(const Expanders&) = delete;
  ~Expanders();

  // Hands out the next states of `queue` (records.h), and removes them from it.
  void begin(std::string_view& queue);
  // Waits for them.
  Expansions end();
  std::uint64_t memory_bytes() const;  // resident, of all processes and this one

 private:
  struct Process {
    pid_t pid = -1;
    traces::Channel channel;
  };

  Model& model_;
  std::vector<Process> processes_;
  std::vector<std::size_t> homes_;
  std::size_t parts_sent_;
};

}  // namespace exhaustive
