// SQL on a copy of a simulated host's database.
#pragma once

#include <string>

namespace commands::debug {

struct Answer {
  std::string text;  // the names of the columns and the rows, as lines; or SQLite's message
  bool is_error = false;

  bool operator==(const Answer&) const = default;
};

// Opening the file recovers it, as a restart of its program would. A query may only read, and is
// ended after some seconds' worth of steps.
Answer query(const std::string& file, const std::string& sql);

}  // namespace commands::debug
