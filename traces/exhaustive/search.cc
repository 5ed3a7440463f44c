#include "traces/exhaustive/search.h"

#include <algorithm>
#include <deque>
#include <set>
#include <stdexcept>

#include "properties/model/graph.h"
#include "traces/exhaustive/expanders.h"
#include "traces/exhaustive/records.h"

namespace exhaustive {
namespace {

std::string normal_form(Model& model, std::string state) {
  model.normalise(state);
  return state;
}

std::vector<Successors::Next> successors_of(Model& model, std::string_view state, bool describes) {
  Successors successors(describes);
  model.expand(state, successors);
  return std::move(successors.all());
}

// The states of the path are not normalised, so that nobody changes their name on the way.
Path path_along(Model& model, const std::vector<std::uint64_t>& hashes) {
  Path path;
  for (std::size_t i = 1; i < hashes.size(); ++i) {
    std::vector<Successors::Next> all =
        successors_of(model, path.empty() ? model.first() : path.back().state, true);
    const auto next = std::ranges::find(all, hashes[i], [&](const Successors::Next& each) {
      return hash_of(normal_form(model, each.state));
    });
    if (next == all.end()) {
      throw std::runtime_error("the model does not repeat one of its transitions");
    }
    path.push_back({std::move(next->event), std::move(next->state)});
  }
  return path;
}

// What is unfinished when dependable events have done all that they can. REQUIRES: they lead to no
// goal.
std::optional<Failure> why_stuck(Model& model, std::string state) {
  for (std::set<std::string> seen{state};;) {
    std::vector<Successors::Next> all = successors_of(model, state, false);
    const auto next = std::ranges::find_if(all, [&](const Successors::Next& each) {
      return each.is_dependable && !seen.contains(each.state) && !model.check(each.state);
    });
    if (next == all.end()) {
      break;
    }
    state = *seen.insert(std::move(next->state)).first;
  }
  Failure failure = model.unfinished(state).value_or(Failure());
  failure.kind = Failure::Kind::liveness;
  return failure;
}

bool can_finish(Model& model, const std::string& from) {
  std::set<std::string> seen{from};
  for (std::deque<std::string> queue{from}; !queue.empty(); queue.pop_front()) {
    if (model.check(queue.front())) {
      continue;
    }
    if (!model.unfinished(queue.front())) {
      return true;
    }
    for (Successors::Next& next : successors_of(model, queue.front(), false)) {
      model.normalise(next.state);
      if (next.is_dependable && seen.insert(next.state).second) {
        queue.push_back(std::move(next.state));
      }
    }
  }
  return false;
}

class BreadthFirst {
 public:
  BreadthFirst(Model& model, const Options& options) : model_(model), options_(options) {}

  Result run() {
    const std::string first = normal_form(model_, model_.first());
    graph_.add(hash_of(first), 0);
    put_text(next_, first);
    {
      Expanders expanders(model_, std::max<std::size_t>(options_.jobs, 1));
      for (std::uint64_t depth = 0; !next_.empty() && expand_level(expanders); ++depth) {
        result_.counts.depth = depth;
        result_.is_complete = next_.empty();
      }
    }
    const std::optional<Graph::Number> wrong = result_.is_complete ? graph_.first_stuck() : failed_;
    if (wrong) {
      result_.is_complete = false;
      result_.path = path_along(model_, graph_.path_to(*wrong));
      const std::string last = result_.path.empty() ? model_.first() : result_.path.back().state;
      result_.failure = failed_ ? model_.check(last) : why_stuck(model_, last);
    }
    return std::move(result_);
  }

 private:
  // False: the search ends here. The processes work on one round while the last one is entered.
  bool expand_level(Expanders& expanders) {
    const std::string level = std::exchange(next_, {});
    std::string_view queue = level;
    expanders.begin(queue);
    for (bool is_last = false; !is_last;) {
      Expansions round = expanders.end();
      is_last = queue.empty();
      if (!is_last) {
        expanders.begin(queue);
      }
      enter(round);
      Counts& counts = result_.counts;
      counts.memory_bytes = std::max(counts.memory_bytes, expanders.memory_bytes());
      const bool is_done = is_last && next_.empty();
      if (failed_ || graph_.size() > Graph::kStatesMax ||
          (!is_done && options_.go_on && !options_.go_on(counts))) {
        return false;
      }
    }
    return true;
  }

  void enter(Expansions& round) {
    Counts& counts = result_.counts;
    std::vector<Expansions::Transition> transitions;
    while (!round.empty() && !failed_) {
      const auto from = static_cast<Graph::Number>(counts.checked++);
      const Expansions::Is is = round.take(transitions);
      if (is == Expansions::Is::failure) {
        failed_ = from;
      }
      graph_.describe_next(is == Expansions::Is::goal);
      counts.transitions += transitions.size();
      for (const Expansions::Transition& transition : transitions) {
        const auto [to, is_new] = graph_.add(hash_of(transition.to), from);
        if (is_new) {
          put_text(next_, transition.to);
        }
        if (transition.is_dependable) {
          graph_.add_transition(to);
        }
      }
    }
    counts.states = graph_.size();
  }

  Model& model_;
  const Options& options_;
  Graph graph_;
  std::string next_;  // the states of the next level
  std::optional<Graph::Number> failed_;
  Result result_;
};

// A failure is better than none, and else a longer path is.
bool is_better(const Result& one, const Result& other) {
  return std::pair(one.failure.has_value(), one.path.size()) >
         std::pair(other.failure.has_value(), other.path.size());
}

}  // namespace

Result search(Model& model, const Options& options) { return BreadthFirst(model, options).run(); }

// Several events of a state may have one name, so all of them are followed.
Result follow(Model& model, const std::vector<std::string>& names) {
  Result best;
  std::set<std::pair<std::size_t, std::string>> seen;
  for (std::deque<Path> paths(1); !paths.empty() && !best.failure; paths.pop_front()) {
    Result result{.path = paths.front()};
    const std::size_t taken = result.path.size();
    const std::string state = taken == 0 ? model.first() : result.path.back().state;
    result.failure = model.check(state);
    if (!result.failure && taken == names.size() && !can_finish(model, state)) {
      result.failure = why_stuck(model, state);
    }
    if (!result.failure && taken < names.size()) {
      for (Successors::Next& next : successors_of(model, state, true)) {
        if (next.event.name == names[taken] && seen.emplace(taken, next.state).second) {
          paths.push_back(result.path);
          paths.back().push_back({std::move(next.event), std::move(next.state)});
        }
      }
    }
    if (is_better(result, best)) {
      best = std::move(result);
    }
  }
  return best;
}

}  // namespace exhaustive
