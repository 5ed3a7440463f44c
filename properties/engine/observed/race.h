// Requests that ran at the same time, with their calls in the order in which they took effect.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

namespace story {

// Names a call of a run in each list of its calls, whether or not that has the locks of SQLite.
struct CallKey {
  std::int64_t sent_us = 0;
  std::size_t ordinal = 0;  // among those that were sent at that time, as in a pipeline

  auto operator<=>(const CallKey&) const = default;
};

// One for each call. `sent_us` gives the time at which a call was sent.
template <class Call, class Time>
std::vector<CallKey> keys_of(const std::vector<Call>& calls, const Time& sent_us) {
  std::map<std::int64_t, std::size_t> counts;
  std::vector<CallKey> keys;
  keys.reserve(calls.size());
  for (const Call& call : calls) {
    const std::int64_t at_us = std::invoke(sent_us, call);
    keys.push_back({.sent_us = at_us, .ordinal = counts[at_us]++});
  }
  return keys;
}

struct Race {
  struct Row {
    // A call that waits for a lock has two rows. `answers` is the answer to the column's own
    // request.
    enum class Kind : std::uint8_t { call, waits, goes_on, answers };

    std::size_t column = 0;
    std::string call;
    std::string answer;  // may be empty
    Kind kind = Kind::call;
    CallKey key = {};
    bool is_part = false;  // of that call: one of its statements, or its commit
  };

  std::vector<std::string> columns;  // their titles; empty: the run has no race to show
  std::vector<Row> rows;
  std::size_t left_out = 0;   // calls of these requests that have no row
  bool is_suspected = false;  // only its calls suggest it; no delay or order has made it
};

}  // namespace story
