// All that is known of a failing run and its nearest passing one, before rows are chosen.
#pragma once

#include <optional>

#include "traces/explain/alignment.h"
#include "traces/explain/timeline.h"

namespace run_diff {

struct Comparison {
  // Ownership: what the arguments refer to outlives it.
  Comparison(const RunWithCalls& failing_run, const story::Violation& found,
             const std::optional<RunWithCalls>& passing_run);

  Alignment::Change change_of(std::size_t call) const {
    return passing ? alignment.changes[call] : Alignment::Change::none;
  }
  bool is_whole_story() const { return failing.story.narration.is_told_by_calls; }
  // Whether the violation's text has one of the words of `text`.
  bool has_word_of(std::string_view text) const;

  const Run failing;
  const story::Violation& violation;
  std::optional<Run> passing;
  Alignment alignment;  // empty without a passing run
  // The calls that faults have struck. Without any, the last one of a client that has failed.
  std::vector<std::size_t> struck;
  Ids named;            // in the violation's text
  Ids subject;          // those, or else those of the struck calls; with all that belong to them
  Ids passing_subject;  // the same in the passing run
  Ids words;            // the stems of the longer words of that text
};

}  // namespace run_diff
