#include "traces/trial/parting.h"

#include <algorithm>
#include <optional>
#include <sstream>
#include <vector>

#include "traces/apart.h"
#include "traces/fuzz/heap.h"
#include "traces/text.h"
#include "traces/trial/play.h"

namespace trial {
namespace {

constexpr std::uint64_t kDisorder = 0x5EED;

// One line for each event of the run.
std::string events_of(const Trial& trial, Play how) {
  simnet::Journal journal;
  how.journal = &journal;
  const Played played = play(trial, how);
  const faults::Json& hosts = played.trace.scenario.at("hosts");
  std::string lines;
  for (const simnet::Journal::Event& event : journal.events()) {
    const std::string host =
        event.host == 0 ? "the world"
                        : hosts.at(event.host - 1).at("name").get_ref<const std::string&>();
    const auto us =
        std::chrono::duration_cast<std::chrono::microseconds>(event.at.time_since_epoch());
    lines += fmt::format("{} us, {}: {} {}\n", us.count(), host, simnet::to_string(event.kind),
                         event.payload);
  }
  return lines;
}

std::vector<std::string> lines_of(const std::string& text) {
  std::vector<std::string> lines;
  std::istringstream stream(text);
  for (std::string line; std::getline(stream, line);) {
    lines.push_back(line);
  }
  return lines;
}

// Empty: there is none.
std::string parting(const Trial& trial, const Play& one, const Play& other) {
  traces::Apart first_run([&] { return events_of(trial, one); });
  const std::optional<std::string> first_text = first_run.wait();
  traces::Apart second_run([&] {
    fuzz::disorder_heap(kDisorder);
    return events_of(trial, other);
  });
  const std::optional<std::string> second_text = second_run.wait();
  if (!first_text || !second_text) {
    return !first_text ? "the first run died" : "the second run died";
  }
  const std::vector<std::string> first = lines_of(*first_text);
  const std::vector<std::string> second = lines_of(*second_text);
  const auto [a, b] = std::ranges::mismatch(first, second);
  if (a == first.end() && b == second.end()) {
    return {};
  }
  return (a == first.end() ? "the end" : *a) + " / " + (b == second.end() ? "the end" : *b);
}

}  // namespace

std::string parting(const Trial& trial, std::uint64_t seed) {
  const std::string found = parting(trial, Play{.seed = seed}, Play{.seed = seed});
  return found.empty() ? "two runs of one seed differed, but not when they were made again"
                       : "two runs of one seed differ from here on: " + found;
}

std::string parting(const Trial& trial, const traces::Trace& a, const traces::Trace& b) {
  return parting(trial, Play{.recipe = &a}, Play{.recipe = &b});
}

}  // namespace trial
