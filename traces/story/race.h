// Requests that ran at the same time, with their calls in the order in which they took effect.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace story {

struct Race {
  struct Row {
    std::size_t column = 0;
    std::string call;
    std::string answer;  // may be empty
  };

  std::vector<std::string> columns;  // their titles; empty: the run has no race to show
  std::vector<Row> rows;
  std::size_t left_out = 0;  // calls of these requests that have no row
};

}  // namespace story
