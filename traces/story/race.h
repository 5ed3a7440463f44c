// Requests that ran at the same time, with their calls in the order in which they took effect.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace story {

struct Race {
  struct Row {
    // A call that waits for a lock has two rows. `answers` is the answer to the column's own
    // request.
    enum class Kind : std::uint8_t { call, waits, goes_on, answers };

    std::size_t column = 0;
    std::string call;
    std::string answer;  // may be empty
    Kind kind = Kind::call;
    std::int64_t sent_us = 0;  // of its call, by which that is found
  };

  std::vector<std::string> columns;  // their titles; empty: the run has no race to show
  std::vector<Row> rows;
  std::size_t left_out = 0;   // calls of these requests that have no row
  bool is_suspected = false;  // only its calls suggest it; no delay or order has made it
};

}  // namespace story
