// Explains a failure by difference: it compares the failing run with its nearest passing one, and
// picks the few calls and log lines that show where they part.
// docs/explanation/explanations.md has the method and its limits.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "traces/story/call_rows.h"

namespace run_diff {

struct Timeline {
  enum class Mark : std::uint8_t { none, added, missing, changed };

  static constexpr std::size_t kHanging = 16;  // columns before a row's hosts and further lines

  struct Row {
    story::Time_us at_us = 0;
    Mark mark = Mark::none;
    std::string request;     // a letter for the rows of one request or transaction; may be empty
    bool is_nested = false;  // it is a call that was made for that request
    std::string kind;        // "call", "answer", the kind of a fault, or the name of an event
    std::string who;
    std::string what;
    std::string more;
    std::vector<story::Step> steps;  // of the failing run; none for what it lacks
  };

  struct StackTrace {
    story::Time_us at_us = 0;
    std::string host;
    std::vector<std::string> lines;
  };

  std::string passing_run;  // in words, such as "the run without fault 2"; empty: there is none
  story::Race race;         // in place of Story::race; its calls have no rows
  std::vector<Row> rows;    // in the order of time
  std::vector<StackTrace> stack_traces;
  // If the databases could be read: the first rows that differ, and a sentence with the writes of
  // only one run that have found no room above.
  std::vector<std::string> wrong_rows;
  std::string other_writes;
  std::size_t violation = 0;    // in Story::violations
  bool is_whole_story = false;  // false: it comes on top of the system's own events
  bool has_suspects = false;    // false: it has only faults and the last lines of the failed check
  // Of the rows that are suspects, and of the race.
  story::Time_us from_us = 0;
  story::Time_us parts_at_us = 0;
  story::Time_us until_us = 0;
};

// Its `what` and `more`.
std::string words_of(const Timeline::Row& row);

// "+", "-", "~" or " ".
const char* sign_of(Timeline::Mark mark);

struct Histories;

struct RunWithCalls {
  const story::Story& story;
  const std::vector<story::CallRow>& calls;
};

// With its race it takes at most `most` lines of 100 columns, unless faults, log lines and race
// alone take more. If the story's own events explain it
// (Narration::is_told_by_calls is false), only what differs is a row. With `histories`, the calls
// are chosen by the rows that differ, if there are any.
Timeline timeline_of(const RunWithCalls& failing, const story::Violation& violation,
                     const std::optional<RunWithCalls>& passing, std::size_t most,
                     const Histories* histories = nullptr);

}  // namespace run_diff
