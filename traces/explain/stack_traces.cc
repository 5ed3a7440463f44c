#include "traces/explain/stack_traces.h"

#include <fnmatch.h>

#include <algorithm>
#include <array>
#include <span>
#include <string>
#include <utility>

namespace run_diff {
namespace {

constexpr std::array kFramePatterns{
    " *File \"*\", line [0-9]*",   // Python
    " *at [!0-9]*[:(]*[0-9)]*",    // JavaScript, Java, .NET, Rust
    " *at *.*()",                  // .NET, without a file
    "*.rb:[0-9]*:in [`']*",        // Ruby
    "#[0-9]* /*([0-9]*): *",       // PHP
    "#[0-9]* {main}",              // PHP
    " * called at * line [0-9]*",  // Perl
    " */*.go:[0-9]*",              // Go
};
// Lines within a trace that are not indented.
constexpr std::array kJointPatterns{
    "",
    "Traceback (most recent call last):",
    "During handling of the above exception*",
    "The above exception was the direct cause*",
    "Caused by*",
    "*Stack trace:",
    "stack backtrace:",
    "goroutine [0-9]* \\[*]:",
    "}",
};

bool fits_any(std::span<const char* const> patterns, const std::string& line) {
  return std::ranges::any_of(
      patterns, [&](const char* pattern) { return ::fnmatch(pattern, line.c_str(), 0) == 0; });
}

// The lines that one host has printed without a pause.
class Burst {
 public:
  Burst(const story::Story& story, std::vector<std::size_t> events) : events_(std::move(events)) {
    for (const std::size_t event : events_) {
      lines_.push_back(story.events[event].printed.value_or(""));
    }
  }

  void add_traces(std::vector<std::vector<std::size_t>>& traces) const {
    for (std::size_t free = 0, at = 0; at < lines_.size(); ++at) {
      if (!is_frame(at)) {
        continue;
      }
      const std::size_t begin = begin_of(at, free);
      free = end_of(at);
      at = free - 1;
      const auto own = std::span(events_).subspan(begin, free - begin);
      traces.emplace_back(own.begin(), own.end());
    }
  }

 private:
  bool is_frame(std::size_t at) const {
    return at < lines_.size() && fits_any(kFramePatterns, lines_[at]);
  }
  bool is_python(std::size_t frame) const {
    return lines_[frame].find("File \"") != std::string::npos;
  }
  // Go prints the name of a function on a line of its own, above its file.
  bool is_inner(std::size_t at) const {
    const bool names_function =
        is_frame(at + 1) && lines_[at + 1].find(".go:") != std::string::npos;
    return is_frame(at) || names_function || lines_[at].starts_with(' ') ||
           fits_any(kJointPatterns, lines_[at]);
  }

  // The message stands above the frames. Python has it below, and Ruby in the first one.
  std::size_t begin_of(std::size_t frame, std::size_t free) const {
    std::size_t begin = frame;
    while (begin > free && is_inner(begin - 1) && !lines_[begin].starts_with("Traceback")) {
      --begin;
    }
    const bool has_message = lines_[frame].find("': ") != std::string::npos && begin == frame;
    return is_python(frame) || has_message || begin == free ? begin : begin - 1;
  }

  std::size_t end_of(std::size_t frame) const {
    std::size_t end = frame + 1;
    bool lacks_message = is_python(frame);
    for (std::size_t at = end; at < lines_.size(); ++at) {
      const bool begins_another = lines_[at].starts_with("Traceback") && at == end;
      if (begins_another || (!is_inner(at) && !std::exchange(lacks_message, false))) {
        break;
      }
      lacks_message = lacks_message || (is_frame(at) && is_python(at));
      if (lines_[at] == "}" || !fits_any(kJointPatterns, lines_[at])) {
        end = at + 1;
      }
    }
    return end;
  }

  std::vector<std::size_t> events_;
  std::vector<std::string> lines_;
};

}  // namespace

std::vector<std::vector<std::size_t>> stack_traces_in(const story::Story& story) {
  constexpr story::Time_us kPause_us = 100'000;
  std::vector<std::vector<std::size_t>> traces;
  std::vector<std::vector<std::size_t>> bursts(story.hosts.size());
  for (std::size_t i = 0; i < story.events.size(); ++i) {
    const story::Event& event = story.events[i];
    std::vector<std::size_t>& burst = bursts[event.host];
    if (!burst.empty() && story.events[burst.back()].at_us + kPause_us < event.at_us) {
      Burst(story, std::exchange(burst, {})).add_traces(traces);
    }
    if (event.printed) {
      burst.push_back(i);
    }
  }
  for (std::vector<std::size_t>& burst : bursts) {
    Burst(story, std::move(burst)).add_traces(traces);
  }
  std::ranges::sort(traces);
  return traces;
}

}  // namespace run_diff
