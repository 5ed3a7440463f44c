// A new run of a trace, made in another process, and how two such runs differ.
#pragma once

#include <optional>
#include <set>
#include <string>

#include "properties/engine/runs/system.h"
#include "traces/story/retold.h"

namespace story {
struct CallRow;
}

namespace commands {

using story::Retold;
using Retelling = std::function<std::string(Retold&)>;

// Runs the trace again in this process, and returns what `write` makes of that. Null: it was
// interrupted. `file`: that of the trace, for command lines.
std::optional<std::string> tell(const runs::System& system, runs::Replay replay,
                                const std::string& file, const Retelling& write);
// The same in another process. Null: the run has died, or was interrupted.
std::optional<std::string> retold(const runs::System& system, const traces::Trace& trace,
                                  const std::string& file, const Retelling& write);

story::Narration narration_of(const runs::System& system);

struct Rerun {
  traces::Trace trace;  // with the verdict of this run
  story::Story story;   // only hosts, events, messages, spans, violations and the narration
  std::string warning;  // Retold::warning
  std::shared_ptr<const std::vector<story::CallRow>> calls = {};  // empty unless they are asked for
  std::set<std::size_t> racers = {};           // the columns of Story::race that have a row
  std::vector<faults::Outcome> outcomes = {};  // see Retold
  traces::BlindSpots blind_spots = {};
  faults::Json history = {};  // see Retold; null unless it is asked for
};

// Null: the run died, hung or was interrupted, or the trace is not for this program.
std::optional<Rerun> rerun(const runs::System& system, const traces::Trace& trace);
std::optional<Rerun> rerun_with_calls(const runs::System& system, const traces::Trace& trace);
// With its calls, and with its history if the system has rows and their reading succeeds.
std::optional<Rerun> rerun_with_rows(const runs::System& system, const traces::Trace& trace);

// Such as "holds" or "safety_violated S3 at 12.346 s: ...".
std::string verdict_text(const traces::Verdict& verdict);

// Three lines: the first event that the two runs do not share, and what it is in each. One line if
// there is none.
std::string first_difference(const story::Story& a, const char* name_of_a, const story::Story& b,
                             const char* name_of_b);

}  // namespace commands
