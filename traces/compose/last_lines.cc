#include "traces/compose/last_lines.h"

#include <fnmatch.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <ranges>

namespace compose {
namespace {

constexpr std::size_t kKept = 200;  // stack traces of Java are long
constexpr std::size_t kShown = 15;

bool matches(const char* pattern, const std::string& line) {
  return ::fnmatch(pattern, line.c_str(), 0) == 0;
}

// It would be the same for two different failures.
bool says_nothing(const std::string& line) {
  constexpr std::array kFrames{
      "at *[:(]*",              // JavaScript, Java, .NET
      "... [0-9]* more",        // Java
      "from *:[0-9]*",          // Ruby
      "thrown in * on line *",  // PHP
  };
  constexpr std::array kOthers{
      "Node.js v[0-9]*",
      "#[0-9]* *",     // PHP
      "Stack trace:",  // PHP
      "note: run with `RUST_BACKTRACE*",
      "exit status [0-9]*",                 // go run
      "FAILED (*=[0-9]*)",                  // unittest
      "Ran [0-9]* test* in *",              // unittest
      "=* in [0-9]*s *=",                   // pytest
      "[0-9]* failed* in [0-9]*s",          // pytest -q
      "FAIL",                               // go test
      "FAIL * [0-9]*s",                     // go test
      "Ran all test suites*",               // Jest
      "Test Suites: *",                     // Jest
      "Tests: *[0-9]*",                     // Jest, PHPUnit
      "Snapshots: *",                       // Jest
      "Time: *[0-9]*",                      // Jest, PHPUnit
      "FAILURES!",                          // PHPUnit
      "ERRORS!",                            // PHPUnit
      "# [a-z_]* [0-9]*",                   // node --test
      "1..[0-9]*",                          // node --test
      "test result: FAILED.*",              // cargo test
      "error: test failed, *",              // cargo test
      "[0-9]* examples, [0-9]* failure*",   // RSpec
      "[0-9]* runs, [0-9]* assertions, *",  // Minitest
      "*HINT:  *",                          // PostgreSQL, after the error
      "*DETAIL:  *",                        // likewise
      " *Is the server running *",          // libpq, after the error
      "\\[SQL: *",                          // SQLAlchemy, after the error
      "\\[parameters: *",                   // likewise
      "(Background on this error at: *",    // likewise
      "npm ERR!*",
      "npm error*",
      "make*: \\*\\*\\* *",
  };
  const std::size_t indent = line.find_first_not_of(' ');
  const auto is_frame = [&](const char* pattern) { return matches(pattern, line.substr(indent)); };
  const auto is_other = [&](const char* pattern) { return matches(pattern, line); };
  const bool has_content =
      std::ranges::any_of(line, [](unsigned char c) { return std::isalnum(c) != 0 || c >= 0x80; });
  return !has_content || (indent > 0 && std::ranges::any_of(kFrames, is_frame)) ||
         std::ranges::any_of(kOthers, is_other);
}

}  // namespace

void LastLines::add(std::string line) {
  if (line.find_first_not_of(' ') == std::string::npos) {
    return;
  }
  lines_.push_back(std::move(line));
  if (lines_.size() > kKept) {
    lines_.pop_front();
  }
}

std::string LastLines::reason() const {
  const auto newest_first = lines_ | std::views::reverse;
  // Go prints its reason first, and then the functions of each goroutine.
  const auto goroutine = std::ranges::find_if(
      lines_, [](const std::string& line) { return matches("goroutine [0-9]* \\[*]:", line); });
  for (const std::string& line :
       std::ranges::subrange(lines_.begin(), goroutine) | std::views::reverse) {
    if (goroutine != lines_.end() &&
        (line.starts_with("panic: ") || line.starts_with("fatal error: "))) {
      return line;
    }
  }
  // Node.js prints the members of an error, indented, between its stack and its own version.
  const bool skips_members = !lines_.empty() && lines_.back().starts_with("Node.js v");
  const auto found = std::ranges::find_if(newest_first, [&](const std::string& line) {
    return !says_nothing(line) && !(skips_members && line.starts_with(' '));
  });
  if (found != newest_first.end()) {
    return *found;
  }
  return lines_.empty() ? "" : lines_.back();
}

std::string LastLines::shown() const {
  std::string text;
  for (const std::string& line :
       lines_ | std::views::drop(std::max(lines_.size(), kShown) - kShown)) {
    text += "    " + line + "\n";
  }
  return text;
}

}  // namespace compose
