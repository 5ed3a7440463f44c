// Makes the serial runs that a run is compared with, as reference runs of its recipe.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "properties/rows/table.h"
#include "traces/compose/checks/late_jobs.h"
#include "traces/compose/checks/other_answers.h"
#include "traces/compose/checks/schedule.h"
#include "traces/compose/project/project.h"

namespace compose {

// The members of the question of a serial run (trial::Inquiry), and of its answer.
inline constexpr const char* kAskSchedule = "schedule";
inline constexpr const char* kAskWaits = "waits_after_answers";  // see SerialGate
inline constexpr const char* kAskReadAt = "read_at_us";          // not before
inline constexpr const char* kAskJobPauses = "job_pauses";       // optional; see late_jobs.h
inline constexpr const char* kAnswerWordings = "wordings";       // see other_answers.h
inline constexpr const char* kAnswerOvertaken = "overtaken";     // by jobs; see SerialGate
inline constexpr const char* kAnswerAccepted = "accepted";       // see SerialGate
inline constexpr const char* kAnswerRefusals = "refusals";       // likewise
inline constexpr const char* kAnswerTables = "tables";
inline constexpr const char* kAnswerIsFaithful = "is_faithful";  // see SerialGate
inline constexpr const char* kAnswerStart = "start";             // only for an empty schedule

struct SerialRun {
  rows::Tables tables;
  rows::Tables start;  // only of a run in the order of arrival
  bool is_faithful = false;
  Wordings wordings;
  std::vector<std::size_t> overtaken;  // places in the schedule
  std::set<std::size_t> accepted;      // likewise
  std::size_t refusals = 0;
};

// Each function returns null if the run has died, or has other columns than the judged one.
class SerialRuns {
 public:
  // `judged`, `tables`: those of the judged run. `read_at_us`: from when on it has had these rows.
  // Ownership: `project`, `facilities` and `tables` outlive it.
  SerialRuns(const Project& project, const trial::Facilities& facilities, const Schedule& judged,
             const rows::Tables& tables, std::int64_t read_at_us);

  // The requests come in the order that they have without faults. All runs of a seed share it.
  std::optional<SerialRun> in_order_of_arrival() const;
  // The same with other random numbers.
  std::optional<SerialRun> with_other_seed() const;
  std::optional<SerialRun> following(const Schedule& schedule,
                                     const std::vector<JobPause>& job_pauses) const;

 private:
  std::optional<SerialRun> in_order_of_arrival(traces::Trace recipe) const;
  std::optional<SerialRun> ask(const traces::Trace& recipe, const faults::Json& question) const;

  const Project& project_;
  const trial::Facilities& facilities_;
  const rows::Tables& tables_;
  const std::int64_t read_at_us_;
  const bool has_late_writes_;
};

// A recipe for a reference run: without faults, order and verdict.
traces::Trace without_faults(traces::Trace recipe);

}  // namespace compose
