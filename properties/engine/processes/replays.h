// One recipe, run in processes that pause between two events. A moment is reached from the latest
// paused process before it (snapshot.h). When there are too many, or they take too much memory, the
// one goes that is cheapest to make again for its distance from the present moment.
//
// Limits: a run that cannot be forked has one process, and going back starts it again.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <functional>
#include <list>
#include <optional>
#include <string>
#include <vector>

#include "properties/engine/processes/channel.h"
#include "properties/engine/trace/live_run.h"
#include "properties/engine/trace/trace.h"

namespace traces {

// A run pauses at the first of these, or else after its last event.
struct Stop {
  std::uint64_t events = UINT64_MAX;          // as soon as the digest has counted so many
  simnet::Time before = simnet::Time::max();  // before the first event of this time or later
};

struct Position {
  std::uint64_t events = 0;
  simnet::Time now;
  simnet::Time next;  // of the next event; Time::max(): there is none
};

class Replays {
 public:
  struct Options {
    std::function<std::function<std::string()>(const RunHow&)> run;  // as System::run_of()
    RunHow how = {};
    bool forks = false;
    unsigned limit_s = 600;  // of processor time, for one move
    // Called in the paused process, for ask() and finish().
    std::function<std::string(const LiveRun&, const Json& question)> answer;
    std::uint64_t memory_bytes = UINT64_MAX;  // for the processes that are kept, beside the first
    // Real time, which only decides where go() leaves processes on its way, so that a step back is
    // short. Empty, or without forks: it leaves none.
    std::function<std::int64_t()> clock_us = {};
  };

  explicit Replays(Options options) : options_(std::move(options)) {}
  ~Replays();  // ends the processes
  Replays(const Replays&) = delete;
  Replays& operator=(const Replays&) = delete;

  // False or null, here and below: the run died. Errors: std::runtime_error if no process starts.
  // `keeps`: with forks, a process stays there, and later moves begin from copies of it.
  bool go(const Stop& stop, bool keeps = false);
  // REQUIRES, from here on: go() has succeeded.
  // The process that stays here is no longer kept, so the next move takes it along without a fork.
  void release() { paused_.front().is_kept = false; }
  // Goes on until a file of the host whose name begins with `prefix` changes, or to the end.
  bool go_to_change(const std::string& host, const std::string& prefix);
  const Position& position() const { return paused_.front().position; }
  std::optional<std::string> ask(const Json& question);
  // Asks, and lets the run go on to its end. Returns the text of its work. A process that is kept
  // stays as it was.
  std::optional<std::string> finish(const Json& question);
  // Until end_branch(), questions go to a copy of the run, whose answers may change its world and
  // run its events. REQUIRES: nothing but ask() is called meanwhile.
  bool begin_branch();
  void end_branch();

  // The processor time that the processes have reported.
  double spent_s() const { return spent_s_; }

 private:
  struct Process {
    Channel channel;
    Position position = {};
    bool is_kept = false;
    double work_s = 0;        // to get here from the process before it
    std::uint64_t bytes = 0;  // that it does not share with that one; 0: not measured
  };

  bool start(const Stop& stop);
  void start(const Options& options);
  bool keep();
  double clock_s() const;
  void drop_least_useful();
  // Puts a copy before the first process if that one is kept.
  void leave_kept();
  // Gives an order to the first process, and forgets the process if it has died.
  std::optional<std::string> order(const Json& what);
  void drop(std::list<Process>::iterator process);

  const Options options_;
  std::list<Process> paused_;  // the one that was used last comes first
  std::vector<pid_t> children_;
  double spent_s_ = 0;
  std::size_t with_branch_ = 0;  // how many processes there are while a branch lives
};

}  // namespace traces
