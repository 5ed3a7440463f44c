#include "properties/engine/observed/interleavings.h"

#include <algorithm>
#include <array>
#include <span>

namespace exhaustive {
namespace {

// The order in which turns must stay: that of each process, of conflicts, and of enabling.
class HappensBefore {
 public:
  explicit HappensBefore(const std::vector<Turn>& turns) : turns_(turns) {
    std::array<std::optional<std::size_t>, kMostProcesses> latest;
    for (std::size_t i = 0; i < turns.size(); ++i) {
      std::vector<std::size_t>& fixed = fixed_.emplace_back();
      for (const std::optional<std::size_t>& earlier :
           {latest.at(turns[i].process), turns[i].enabled_by}) {
        if (earlier) {
          fixed.push_back(*earlier);
        }
      }
      Clock clock{};
      for (const std::span<const std::size_t> causes :
           {std::span<const std::size_t>(fixed), std::span(turns[i].conflicts)}) {
        for (const std::size_t cause : causes) {
          std::ranges::transform(clock, clocks_[cause], clock.begin(), std::ranges::max);
        }
      }
      clock.at(turns[i].process) = i + 1;
      clocks_.push_back(clock);
      latest.at(turns[i].process) = i;
    }
  }

  // Also true if they are the same.
  bool operator()(std::size_t earlier, std::size_t later) const {
    return clocks_[later].at(turns_[earlier].process) > earlier;
  }

  // Whether nothing but their conflict orders them.
  bool is_race(std::size_t earlier, std::size_t later) const {
    const auto follows = [&](std::size_t cause) { return (*this)(earlier, cause); };
    const auto is_between = [&](std::size_t cause) { return cause != earlier && follows(cause); };
    return std::ranges::none_of(fixed_[later], follows) &&
           std::ranges::none_of(turns_[later].conflicts, is_between);
  }

  // The processes with which a run can go on in place of `earlier`, so that `later` comes first.
  Processes first_in_reversal(std::size_t earlier, std::size_t later) const {
    std::vector<std::size_t> firsts;  // of each process, among the turns that are moved ahead
    Processes seen;
    Processes found;
    for (std::size_t i = earlier + 1; i <= later; ++i) {
      const std::size_t process = turns_[i].process;
      if (seen[process] || (i != later && (*this)(earlier, i))) {
        continue;
      }
      found[process] = std::ranges::none_of(firsts, [&](std::size_t it) { return (*this)(it, i); });
      seen.set(process);
      firsts.push_back(i);
    }
    return found;
  }

 private:
  using Clock = std::array<std::size_t, kMostProcesses>;  // the turns so far, up to its latest one

  const std::vector<Turn>& turns_;
  std::vector<std::vector<std::size_t>> fixed_;  // the causes of each turn that are no conflicts
  std::vector<Clock> clocks_;
};

// Equal for two reversals that take the same steps, and have their known conflicts in the same
// order.
std::vector<std::size_t> likeness_of_reversal(const std::vector<Turn>& turns,
                                              const HappensBefore& happens_before,
                                              std::size_t earlier, std::size_t later) {
  std::array<std::size_t, kMostProcesses> counts{};
  std::map<std::size_t, std::size_t> names;  // of the turns that are taken; no order changes them
  std::set<std::pair<std::size_t, std::size_t>> conflicts;
  for (std::size_t i = 0; i <= later; ++i) {
    if (i >= earlier && i != later && happens_before(earlier, i)) {
      continue;
    }
    names[i] = (counts.at(turns[i].process)++ * kMostProcesses) + turns[i].process;
    for (const std::size_t other : turns[i].conflicts) {
      if (names.contains(other) && std::ranges::count(turns[i].suspected, other) == 0) {
        conflicts.emplace(names.at(other), names.at(i));
      }
    }
  }
  std::vector<std::size_t> likeness(counts.begin(), counts.end());
  likeness.push_back(turns[later].process);
  for (const auto& [first, second] : conflicts) {
    likeness.insert(likeness.end(), {first, second});
  }
  return likeness;
}

std::size_t preemptions_before(const std::vector<Turn>& turns, std::size_t end) {
  std::size_t count = 0;
  for (std::size_t i = 0; i < end; ++i) {
    count += preempts(turns, i, turns[i].process) ? 1 : 0;
  }
  return count;
}

}  // namespace

std::optional<std::size_t> choose_process(Processes enabled, Processes asleep,
                                          std::optional<std::size_t> previous) {
  const Processes awake = enabled & ~asleep;
  if (previous && awake[*previous]) {
    return previous;
  }
  for (std::size_t process = 0; process < kMostProcesses; ++process) {
    if (awake[process]) {
      return process;
    }
  }
  return std::nullopt;
}

bool preempts(const std::vector<Turn>& turns, std::size_t turn, std::size_t process) {
  return turn > 0 && turns[turn - 1].process != process &&
         turns[turn].enabled[turns[turn - 1].process];
}

std::size_t preemptions_in(const std::vector<Turn>& turns) {
  return preemptions_before(turns, turns.size());
}

bool continues_private_turn(const std::vector<Turn>& turns, std::size_t turn) {
  return turn > 0 && turns[turn].is_private && turns[turn - 1].is_private &&
         turns[turn].process == turns[turn - 1].process;
}

std::optional<Schedule> Interleavings::next() {
  if (waiting_.empty()) {
    return std::nullopt;
  }
  Schedule first = std::move(waiting_.front());
  waiting_.pop_front();
  return first;
}

void Interleavings::learn(const Schedule& schedule, const std::vector<Turn>& turns) {
  Run run{.turns = turns, .nodes = {}};
  std::size_t node = 0;
  for (std::size_t i = 0; i < turns.size(); ++i) {
    run.nodes.push_back(node);
    if (i >= schedule.turns.size()) {
      nodes_[node].asleep = turns[i].asleep;
    }
    nodes_[node].scheduled.set(turns[i].process);
    if (i >= schedule.turns.size() && turns[i].asleep.none()) {
      nodes_[node].scheduled_awake.set(turns[i].process);
    }
    node = nodes_[node].next.try_emplace(turns[i].process, nodes_.size()).first->second;
    nodes_.resize(std::max(nodes_.size(), node + 1));
  }
  const std::size_t first_new = schedule.turns.empty() ? 0 : schedule.turns.size() - 1;
  if (!options_.reduces) {
    for (std::size_t i = first_new; i < turns.size(); ++i) {
      if (!options_.joins_private_turns || !continues_private_turn(turns, i)) {
        add_all_branches(run, i);
      }
    }
  } else if (options_.most_preemptions) {
    reverse_conflicts_within_bound(run, first_new);
  } else {
    reverse_races(run, first_new);
  }
}

void Interleavings::schedule(const Run& run, std::size_t turn, std::size_t process,
                             Processes asleep) {
  Schedule& added = waiting_.emplace_back(Schedule{.asleep = asleep});
  for (const Turn& earlier : std::span(run.turns).first(turn)) {
    added.turns.push_back(earlier.process);
  }
  added.turns.push_back(process);
  Node& node = nodes_[run.nodes[turn]];
  node.scheduled.set(process);
  node.scheduled_awake[process] = node.scheduled_awake[process] || asleep.none();
}

void Interleavings::add_branch(const Run& run, std::size_t turn, std::size_t process) {
  const Node& node = nodes_[run.nodes[turn]];
  if (!run.turns[turn].enabled[process] || node.scheduled[process] || node.asleep[process]) {
    return;
  }
  if (options_.most_preemptions &&
      preemptions_before(run.turns, turn) + (preempts(run.turns, turn, process) ? 1 : 0) >
          *options_.most_preemptions) {
    return;
  }
  const bool has_sleep_sets = options_.reduces && !options_.most_preemptions;
  schedule(run, turn, process, has_sleep_sets ? node.asleep | node.scheduled : Processes());
}

void Interleavings::add_all_branches(const Run& run, std::size_t turn) {
  for (std::size_t process = 0; process < kMostProcesses; ++process) {
    add_branch(run, turn, process);
  }
}

void Interleavings::reverse_races(const Run& run, std::size_t first_new) {
  const HappensBefore happens_before(run.turns);
  for (std::size_t later = first_new; later < run.turns.size(); ++later) {
    for (const std::size_t earlier : run.turns[later].conflicts) {
      if (!happens_before.is_race(earlier, later)) {
        continue;
      }
      // Each suspected conflict would otherwise multiply the orders of all others.
      if (std::ranges::count(run.turns[later].suspected, earlier) > 0 &&
          !reversed_suspicions_
               .insert(likeness_of_reversal(run.turns, happens_before, earlier, later))
               .second) {
        continue;
      }
      const Processes firsts =
          happens_before.first_in_reversal(earlier, later) & run.turns[earlier].enabled;
      const Node& node = nodes_[run.nodes[earlier]];
      if (const auto first = choose_process(firsts, {}, run.turns[later].process); !first) {
        add_all_branches(run, earlier);  // something that the turns do not show has enabled it
      } else if (std::ranges::count(run.turns[later].surprises, earlier) > 0) {
        if ((firsts & node.scheduled_awake).none()) {
          schedule(run, earlier, *first, {});
        }
      } else if ((firsts & (node.scheduled | node.asleep)).none()) {
        add_branch(run, earlier, *first);
      }
    }
  }
}

void Interleavings::reverse_conflicts_within_bound(const Run& run, std::size_t first_new) {
  const std::vector<Turn>& turns = run.turns;
  std::vector<bool> conflicts_with_later(turns.size());
  for (std::size_t later = first_new; later < turns.size(); ++later) {
    for (const std::size_t earlier : turns[later].conflicts) {
      conflicts_with_later[earlier] = true;
    }
    if (const std::optional<std::size_t>& enabling = turns[later].enabled_by) {
      conflicts_with_later[*enabling] = true;
    }
  }
  std::size_t begin = 0;  // of the turns in a row that one process has taken
  for (std::size_t i = 0; i < turns.size(); ++i) {
    begin = turns[i].process == turns[begin].process ? begin : i;
    if (conflicts_with_later[i]) {
      add_all_branches(run, begin);
      add_all_branches(run, i);
    }
  }
}

}  // namespace exhaustive
