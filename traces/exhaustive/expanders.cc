#include "traces/exhaustive/expanders.h"

#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <fstream>
#include <stdexcept>

#include "properties/engine/processes/apart.h"
#include "traces/exhaustive/records.h"

namespace exhaustive {
namespace {

constexpr std::size_t kStatesPerJob = 1024;  // in one round

void put_parts(std::string& records, const Parts& parts, std::size_t from) {
  put_number(records, parts.all().size() - from);
  for (; from < parts.all().size(); ++from) {
    put_text(records, parts.all()[from]);
  }
}

void take_parts(std::string_view& records, Parts& parts) {
  for (std::uint32_t left = take_number(records); left > 0; --left) {
    parts.put(take_text(records));
  }
}

// Transitions to the state itself are left out, and those to one state count once.
void put_expansion(std::string& records, Model& model, std::string_view state) {
  using Is = Expansions::Is;
  const Is is = model.check(state)        ? Is::failure
                : model.unfinished(state) ? Is::unfinished
                                          : Is::goal;
  Successors successors(false);
  if (is != Is::failure) {
    model.expand(state, successors);
  }
  std::vector<Expansions::Transition> distinct;
  for (Successors::Next& next : successors.all()) {
    model.normalise(next.state);
    const auto same = std::ranges::find(distinct, next.state, &Expansions::Transition::to);
    if (same != distinct.end()) {
      same->is_dependable = same->is_dependable || next.is_dependable;
    } else if (next.state != state) {
      distinct.push_back({next.state, next.is_dependable});
    }
  }
  put_number(records, static_cast<std::size_t>(is));
  put_number(records, distinct.size());
  for (const Expansions::Transition& transition : distinct) {
    put_number(records, transition.is_dependable ? 1 : 0);
    put_text(records, transition.to);
  }
}

// An answer begins with an error, which is mostly empty.
void serve_expansions(Model& model, const traces::Channel& channel) {
  (void)std::signal(SIGINT, SIG_IGN);
  while (const std::optional<std::string> order = channel.receive()) {
    std::string_view states = *order;
    take_parts(states, model.parts);
    const std::size_t parts = model.parts.all().size();
    const std::size_t notes = model.notes.all().size();
    std::string expansions;
    std::string error;
    try {
      while (!states.empty()) {
        put_expansion(expansions, model, take_text(states));
      }
    } catch (const std::exception& failure) {
      error = std::string("the model has failed: ") + failure.what();
    }
    std::string answer;
    put_text(answer, error);
    put_parts(answer, model.parts, parts);
    put_parts(answer, model.notes, notes);
    channel.send(answer + expansions);
  }
}

}  // namespace

std::uint64_t resident_bytes(pid_t process) {
  std::uint64_t pages = 0;
  std::ifstream("/proc/" + std::to_string(process) + "/statm") >> pages >> pages;
  return pages * static_cast<std::uint64_t>(sysconf(_SC_PAGESIZE));
}

Expansions::Is Expansions::take(std::vector<Transition>& transitions) {
  std::string_view& rest = rests_[homes_[next_++]];
  const auto is = static_cast<Is>(take_number(rest));
  transitions.resize(take_number(rest));
  for (Transition& transition : transitions) {
    transition.is_dependable = take_number(rest) != 0;
    transition.to = take_text(rest);
  }
  return is;
}

Expanders::Expanders(Model& model, std::size_t jobs)
    : model_(model), parts_sent_(model.parts.all().size()) {
  while (processes_.size() < jobs) {
    std::pair<traces::Channel, traces::Channel> ends = traces::Channel::make();
    const traces::Child child =
        traces::start_child([&](int) { serve_expansions(model, ends.second); });
    close(child.answer);
    processes_.push_back({child.pid, std::move(ends.first)});
  }
}

Expanders::~Expanders() {
  for (const Process& process : processes_) {
    kill(process.pid, SIGKILL);
    while (waitpid(process.pid, nullptr, 0) < 0 && errno == EINTR) {
    }
  }
}

void Expanders::begin(std::string_view& queue) {
  std::string parts;
  put_parts(parts, model_.parts, std::exchange(parts_sent_, model_.parts.all().size()));
  std::vector<std::string> orders(processes_.size(), parts);
  while (!queue.empty() && homes_.size() < kStatesPerJob * processes_.size()) {
    const std::string_view state = take_text(queue);
    homes_.push_back(model_.home(state) % processes_.size());
    put_text(orders[homes_.back()], state);
  }
  for (std::size_t i = 0; i < processes_.size(); ++i) {
    processes_[i].channel.send(orders[i]);
  }
}

Expansions Expanders::end() {
  Expansions expansions;
  expansions.homes_ = std::exchange(homes_, {});
  expansions.answers_.reserve(processes_.size());  // so that the views stay valid
  for (const Process& process : processes_) {
    std::optional<std::string> answer = process.channel.receive();
    if (!answer) {
      throw std::runtime_error("a process of the search has died");
    }
    std::string_view rest = expansions.answers_.emplace_back(std::move(*answer));
    if (const std::string_view error = take_text(rest); !error.empty()) {
      throw std::runtime_error(std::string(error));
    }
    take_parts(rest, model_.parts);
    take_parts(rest, model_.notes);
    expansions.rests_.push_back(rest);
  }
  return expansions;
}

std::uint64_t Expanders::memory_bytes() const {
  std::uint64_t bytes = resident_bytes(getpid());
  for (const Process& process : processes_) {
    bytes += resident_bytes(process.pid);
  }
  return bytes;
}

}  // namespace exhaustive
