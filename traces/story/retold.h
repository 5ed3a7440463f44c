// What a system tells of a run that was made for an explanation (runs::Replay::tells).
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "faults/nemesis.h"
#include "properties/engine/trace/trace.h"
#include "traces/story/story.h"
#include "traces/story/words.h"

namespace story {

struct ExplainedStep {
  Line line;
  std::string event;  // its name, such as "raft.elected"; of a fault or a message: its kind
};

// A system's own account of a violation, from the wrong records backwards.
struct Trail {
  std::vector<std::string> records;
  std::vector<ExplainedStep> steps;  // in the order of time
};

struct Retold {
  Story story;
  // What these hosts waited for at the violation, in at most so many lines. May be empty.
  std::function<std::string(const std::set<std::string>& hosts, std::size_t most)> waits = {};
  // May be empty, and may have none for a violation.
  std::function<std::optional<Trail>(const Story&, const Violation&)> trail_to = {};
  std::string advice = {};  // lines to print after the explanation
  // For Replay::reads_rows, in the JSON of properties/rows. Both are null if there is none.
  faults::Json history = {};
  faults::Json failed_rows = {};  // those that the failed check has named

  // commands::tell() copies these from runs::Played.
  std::string warning = {};  // how the run differs from the trace; empty: it does not
  traces::Trace trace = {};
  std::vector<faults::Outcome> outcomes = {};  // empty: not known
  traces::BlindSpots blind_spots = {};
};

}  // namespace story
