// The search through interleavings, on small programs whose every interleaving can be run too.
#include "properties/engine/observed/interleavings.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <array>
#include <set>
#include <utility>

namespace interleavings_test {
namespace {

using exhaustive::Interleavings;
using exhaustive::Processes;
using exhaustive::Schedule;
using exhaustive::Turn;

// As in a database, a process asks for a lock in one step, and is blocked afterwards.
enum class Does : std::uint8_t { read, write, skip_next_if_set, lock, unlock };
struct Instruction {
  Does does = Does::read;
  std::size_t place = 0;
};
using Program = std::vector<std::vector<Instruction>>;  // by process
using State = std::vector<std::uint64_t>;

constexpr std::size_t kPlaces = 3;

// A mutex in the memory of a server only shows where a process waits for it, and perhaps where one
// is woken.
enum class Locks : std::uint8_t { known, seen_at_waits, seen_at_waits_and_wake_ups };

bool conflict(const Instruction& a, const Instruction& b, Locks locks) {
  const auto is_of_lock = [](const Instruction& it) { return it.does >= Does::lock; };
  if (is_of_lock(a) || is_of_lock(b)) {
    return locks == Locks::known && is_of_lock(a) && is_of_lock(b);
  }
  return a.place == b.place && (a.does == Does::write || b.does == Does::write);
}

class Machine {
 public:
  Machine(const Program& program, Locks locks)
      : program_(program),
        locks_(locks),
        next_(program.size()),
        seen_(program.size()),
        enabled_by_(program.size()) {}

  // Null: the run is redundant.
  std::optional<State> run(const Schedule& schedule) {
    Processes asleep;
    while (enabled().any()) {
      asleep = turns.size() + 1 == schedule.turns.size() ? schedule.asleep : asleep;
      const auto previous = turns.empty() ? std::nullopt : std::optional(turns.back().process);
      const std::optional<std::size_t> process =
          turns.size() < schedule.turns.size()
              ? schedule.turns[turns.size()]
              : exhaustive::choose_process(enabled(), asleep, previous);
      if (!process) {
        return std::nullopt;
      }
      take(*process, asleep);
      for (std::size_t other = 0; other < program_.size(); ++other) {
        asleep[other] = asleep[other] && !are_suspect_.back() &&
                        !conflict(program_[other][next_[other]], taken_.back(), locks_);
      }
    }
    State state = seen_;
    state.insert(state.end(), memory_.begin(), memory_.end());
    return state;
  }

  std::vector<Turn> turns;

 private:
  Processes enabled() const {
    Processes all;
    for (std::size_t process = 0; process < program_.size(); ++process) {
      const auto place = std::ranges::find(lock_queue_, process);
      all[process] = next_[process] < program_[process].size() &&
                     (place == lock_queue_.end() || place == lock_queue_.begin());
    }
    return all;
  }

  bool shows_a_hidden_lock(const Instruction& next) const {
    return (locks_ != Locks::known && next.does == Does::lock && !lock_queue_.empty()) ||
           (locks_ == Locks::seen_at_waits_and_wake_ups && next.does == Does::unlock &&
            lock_queue_.size() > 1);
  }

  void take(std::size_t process, Processes asleep) {
    const Instruction instruction = program_[process][next_[process]];
    Turn turn{process, enabled(), asleep, {}, std::exchange(enabled_by_[process], {})};
    EXPECT_TRUE(turn.enabled[process]);
    are_suspect_.push_back(shows_a_hidden_lock(instruction));
    for (std::size_t i = 0; i < turns.size(); ++i) {
      if (turns[i].process != process && conflict(taken_[i], instruction, locks_)) {
        turn.conflicts.push_back(i);
      } else if (turns[i].process != process && (are_suspect_[i] || are_suspect_.back())) {
        turn.conflicts.push_back(i);
        turn.surprises.push_back(i);
        turn.suspected.push_back(i);
      }
    }
    ++next_[process];
    std::uint64_t& cell = memory_.at(instruction.place);
    if (instruction.does == Does::lock) {
      lock_queue_.push_back(process);
    } else if (instruction.does == Does::unlock) {
      lock_queue_.erase(lock_queue_.begin());
      if (!lock_queue_.empty()) {
        enabled_by_[lock_queue_.front()] = turns.size();
      }
    } else if (instruction.does == Does::write) {
      cell = (seen_[process] * 7) + (next_[process] * 5) + process;
    } else {
      seen_[process] = (seen_[process] * 101) + cell;
      const bool may_skip = next_[process] < program_[process].size() &&
                            program_[process][next_[process]].does < Does::lock;
      next_[process] += instruction.does == Does::skip_next_if_set && cell != 0 && may_skip ? 1 : 0;
    }
    turns.push_back(turn);
    taken_.push_back(instruction);
  }

  const Program& program_;
  const Locks locks_;
  std::vector<std::size_t> next_;
  std::vector<std::uint64_t> seen_;
  std::vector<std::optional<std::size_t>> enabled_by_;
  std::array<std::uint64_t, kPlaces> memory_{};
  std::vector<std::size_t> lock_queue_;  // the first one has the lock
  std::vector<Instruction> taken_;
  std::vector<bool> are_suspect_;  // of those
};

struct Searched {
  std::set<State> states;
  std::size_t orders = 0;
  std::size_t most_preemptions = 0;
};

Searched search(const Program& program, const Interleavings::Options& options,
                Locks locks = Locks::known) {
  Searched searched;
  Interleavings interleavings(options);
  while (const std::optional<Schedule> schedule = interleavings.next()) {
    Machine machine(program, locks);
    if (const std::optional<State> state = machine.run(*schedule)) {
      searched.states.insert(*state);
      ++searched.orders;
    }
    searched.most_preemptions =
        std::max(searched.most_preemptions, exhaustive::preemptions_in(machine.turns));
    interleavings.learn(*schedule, machine.turns);
  }
  return searched;
}

std::size_t below(std::size_t end) {
  return *rc::gen::resize(100, rc::gen::inRange<std::size_t>(0, end));
}

Instruction any_instruction() { return {static_cast<Does>(below(3)), below(kPlaces)}; }

Program any_program() {
  Program program(2 + below(2));
  for (std::vector<Instruction>& process : program) {
    process.resize(1 + below(program.size() == 2 ? 4 : 2));
    std::ranges::generate(process, any_instruction);
    if (below(3) == 0) {
      const std::size_t first = below(process.size());
      process.insert(process.begin() + static_cast<std::ptrdiff_t>(first + 1), {Does::unlock});
      process.insert(process.begin() + static_cast<std::ptrdiff_t>(first), {Does::lock});
    }
  }
  return program;
}

RC_GTEST_PROP(InterleavingsOfPrograms, TheReductionLosesNoFinalState, ()) {
  const Program program = any_program();
  const Searched all = search(program, {.reduces = false});
  const Searched reduced = search(program, {});
  RC_ASSERT(reduced.states == all.states);
  RC_ASSERT(reduced.orders <= all.orders);
}

RC_GTEST_PROP(InterleavingsOfPrograms, NorDoesItWithAMutexThatOnlyShowsWhenItIsTaken, ()) {
  Program program(2);
  for (std::vector<Instruction>& process : program) {
    process.resize(2 + below(4));
    std::ranges::generate(process, any_instruction);
    const auto first = static_cast<std::ptrdiff_t>(below(process.size()));
    const auto count = static_cast<std::ptrdiff_t>(1 + below(process.size() - first));
    process.insert(process.begin() + first + count, {Does::unlock});
    process.insert(process.begin() + first, {Does::lock});
  }
  const Searched all = search(program, {.reduces = false});
  RC_ASSERT(search(program, {}, Locks::seen_at_waits).states == all.states);
  RC_ASSERT(search(program, {}, Locks::seen_at_waits_and_wake_ups).states == all.states);
}

RC_GTEST_PROP(InterleavingsOfPrograms, NorDoesItWithinABoundOnPreemptions, ()) {
  const Program program = any_program();
  for (std::size_t bound = 0; bound < 3; ++bound) {
    const Searched reduced = search(program, {.most_preemptions = bound});
    RC_ASSERT(reduced.states ==
              search(program, {.reduces = false, .most_preemptions = bound}).states);
    RC_ASSERT(reduced.most_preemptions <= bound);
  }
}

TEST(InterleavingsOfPrograms, StepsWithoutConflictsHaveOneOrder) {
  const Program program{{{Does::write, 0}, {Does::read, 2}}, {{Does::write, 1}, {Does::read, 2}}};
  EXPECT_EQ(search(program, {.reduces = false}).orders, 6U);
  EXPECT_EQ(search(program, {}).orders, 1U);
  EXPECT_EQ(search(program, {.reduces = false, .most_preemptions = 0}).orders, 2U);
  EXPECT_EQ(search(program, {.reduces = false, .most_preemptions = 1}).orders, 4U);
}

TEST(InterleavingsOfPrograms, EachOrderOfConflictsIsRunOnce) {
  const std::vector<Instruction> increment{{Does::read, 0}, {Does::write, 0}};
  EXPECT_EQ(search({increment, increment}, {}).orders, 4U);
  EXPECT_EQ(search({increment, increment, increment}, {}).orders, 36U);
}

TEST(InterleavingsOfPrograms, NothingComesBetweenPrivateTurnsIfTheyAreJoined) {
  const auto preempted_turns = [](bool joins) {
    Interleavings interleavings({.reduces = false, .joins_private_turns = joins});
    const Turn own{.process = 0, .enabled = 0b11, .is_private = true};
    const Turn shared{.process = 0, .enabled = 0b11};
    interleavings.learn(interleavings.next().value(), {own, own, shared, own, own});
    std::vector<std::size_t> turns;
    while (const std::optional<Schedule> schedule = interleavings.next()) {
      turns.push_back(schedule->turns.size() - 1);
    }
    return turns;
  };
  EXPECT_EQ(preempted_turns(false), (std::vector<std::size_t>{0, 1, 2, 3, 4}));
  EXPECT_EQ(preempted_turns(true), (std::vector<std::size_t>{0, 2, 3}));
}

// As for a DELETE that fails for a foreign key only if the INSERT has come first.
TEST(InterleavingsOfPrograms, AConflictThatShowsInOneOrderOnlyPutsNobodyToSleep) {
  const auto reversal = [](std::vector<std::size_t> surprises) {
    Interleavings interleavings({});
    interleavings.learn(
        interleavings.next().value(),
        {{.process = 0, .enabled = 0b11},
         {.process = 1, .enabled = 0b10, .conflicts = {0}, .surprises = std::move(surprises)}});
    return interleavings.next().value();
  };
  EXPECT_EQ(reversal({}).asleep, Processes(0b01));
  EXPECT_EQ(reversal({0}).asleep, Processes());
  EXPECT_EQ(reversal({0}).turns, std::vector<std::size_t>{1});
}

}  // namespace
}  // namespace interleavings_test
