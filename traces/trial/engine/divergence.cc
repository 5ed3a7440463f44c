#include "traces/trial/engine/divergence.h"

#include <algorithm>
#include <optional>

#include "traces/runs/processes/workers.h"
#include "traces/text.h"
#include "traces/trial/engine/playing.h"

namespace trial {
namespace {

// One line for each event of the run.
std::string events_of(const Setup& setup, Play how) {
  simnet::Journal journal;
  how.journal = &journal;
  const Played played = play(setup, how);
  const faults::Json& hosts = played.trace.scenario.at("hosts");
  std::string lines;
  for (const simnet::Journal::Event& event : journal.events()) {
    const std::string host =
        event.host == 0 ? "the world"
                        : hosts.at(event.host - 1).at("name").get_ref<const std::string&>();
    lines += fmt::format("{} us, {}: {} {}\n", traces::microseconds(event.at), host,
                         simnet::to_string(event.kind), event.payload);
  }
  return lines;
}

// Empty: there is none.
std::string parting(const Setup& setup, const Play& one, const Play& other) {
  const auto first = runs::answer_to({.work = [&] { return events_of(setup, one); }});
  const auto second = runs::answer_to(
      {.work = [&] { return events_of(setup, other); }, .changes_memory_layout = true});
  if (!first || !second) {
    return !first ? "the first run died" : "the second run died";
  }
  const auto same =
      static_cast<std::size_t>(std::ranges::mismatch(*first, *second).in1 - first->begin());
  const std::size_t begin = std::string_view(*first).substr(0, same).rfind('\n') + 1;
  const auto line_of = [&](const std::string& text) {
    return begin == text.size() ? "the end" : text.substr(begin, text.find('\n', begin) - begin);
  };
  return first == second ? "" : line_of(*first) + " / " + line_of(*second);
}

}  // namespace

std::string parting(const Setup& setup, std::uint64_t seed) {
  const std::string found = parting(setup, Play{.seed = seed}, Play{.seed = seed});
  if (found.empty() && setup.boots() != nullptr) {
    return "two runs of one seed differed, but not when both were made again from second 0. That "
           "happens if a file of the project is edited during the search. If a snapshot is the "
           "cause, DRAWPROOF_SNAPSHOT_MB=0 turns them off";
  }
  return found.empty() ? "two runs of one seed differed, but not when they were made again"
                       : "two runs of one seed differ from here on: " + found;
}

std::string parting(const Setup& setup, const traces::Trace& a, const traces::Trace& b) {
  return parting(setup, Play{.recipe = &a}, Play{.recipe = &b});
}

}  // namespace trial
