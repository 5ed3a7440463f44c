// Decides which interleavings of some processes must be run, so that each of the others differs
// from one of them only in the order of steps that do not conflict. It keeps no states and makes no
// runs itself. The schedules depend only on the results, so the number of jobs changes nothing.
//
// Without a bound it is Source-DPOR with sleep sets (Abdulla, Aronis, Jonsson and Sagonas, "Optimal
// Dynamic Partial Order Reduction", POPL 2014). A bound on preemptions can cut off the very run on
// which these rely. So a bounded search has no sleep sets, and also switches where the preempted
// process had begun (Coons, Musuvathi and McKinley, "Bounded Partial-Order Reduction", OOPSLA
// 2013).
#pragma once

#include <bitset>
#include <cstddef>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <vector>

namespace exhaustive {

inline constexpr std::size_t kMostProcesses = 8;
using Processes = std::bitset<kMostProcesses>;

// A run takes the steps of these processes, and then goes on as choose_process() says.
struct Schedule {
  std::vector<std::size_t> turns = {};
  // From just before the last of the turns on, each of these sleeps until a step is taken that
  // conflicts with its next one.
  Processes asleep = {};
};

// A step that a run has taken.
struct Turn {
  std::size_t process = 0;
  Processes enabled = {};  // just before it
  Processes asleep = {};
  std::vector<std::size_t> conflicts = {};  // earlier turns of other processes
  // The turn of another process before which it could not be taken, such as the end of a lock.
  std::optional<std::size_t> enabled_by = {};
  // Those of `conflicts` that have only shown when the steps were taken. In the other order they
  // may not show, and then would not wake a sleeper, so that order is run without any.
  std::vector<std::size_t> surprises = {};
  // Those of `surprises` that are only suspected: one of the two turns has waited for, or has
  // woken, another process, and nothing tells which step of that process this depends on.
  std::vector<std::size_t> suspected = {};
  bool is_private = false;  // it touches only data of its own process
};

// The process of the previous turn if it can go on, and else the first that can. Null: all that are
// enabled sleep, so another run covers this one.
std::optional<std::size_t> choose_process(Processes enabled, Processes asleep,
                                          std::optional<std::size_t> previous);

// Whether giving this turn to `process` leaves another one although that could go on.
bool preempts(const std::vector<Turn>& turns, std::size_t turn, std::size_t process);
std::size_t preemptions_in(const std::vector<Turn>& turns);
// Whether this turn and the one before it are private turns of one process.
bool continues_private_turn(const std::vector<Turn>& turns, std::size_t turn);

class Interleavings {
 public:
  struct Options {
    bool reduces = true;  // false: every interleaving is run
    std::optional<std::size_t> most_preemptions = {};
    bool joins_private_turns = false;  // without `reduces`: none comes between two in a row
  };

  explicit Interleavings(const Options& options) : options_(options) {}

  // Null: there is none until learn() has more results.
  std::optional<Schedule> next();
  // Call it for each schedule, in the order of next(). `turns`: all of its run.
  void learn(const Schedule& schedule, const std::vector<Turn>& turns);
  std::size_t waiting() const { return waiting_.size(); }

 private:
  // The state before a turn.
  struct Node {
    Processes asleep;
    Processes scheduled;                      // from here
    Processes scheduled_awake;                // of those, without a sleep set
    std::map<std::size_t, std::size_t> next;  // nodes, by process
  };
  struct Run {
    const std::vector<Turn>& turns;
    std::vector<std::size_t> nodes;  // before each turn
  };

  void schedule(const Run& run, std::size_t turn, std::size_t process, Processes asleep);
  void add_branch(const Run& run, std::size_t turn, std::size_t process);
  void add_all_branches(const Run& run, std::size_t turn);
  void reverse_races(const Run& run, std::size_t first_new);
  void reverse_conflicts_within_bound(const Run& run, std::size_t first_new);

  const Options options_;
  std::vector<Node> nodes_{1};
  std::deque<Schedule> waiting_{1};
  std::set<std::vector<std::size_t>> reversed_suspicions_;
};

}  // namespace exhaustive
