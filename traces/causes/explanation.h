// Tells a person in a few lines why a run failed: what is wrong, and the steps that led to it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "faults/input.h"
#include "traces/causes/futures.h"
#include "traces/causes/rerun.h"
#include "traces/story/story.h"
#include "traces/story/words.h"

namespace commands {

using story::ExplainedStep;
using story::Trail;

struct ExplainedCause {
  ExplainedStep fault;
  std::string without;  // story::Cause::without
};

struct Explanation {
  std::string property;  // "S3", or "abort"
  std::string headline;  // what that means
  std::string what;      // the violation
  std::string scenario;
  std::uint64_t seed = 0;
  std::size_t faults = 0;  // of the run
  std::int64_t at_us = 0;
  std::vector<ExplainedStep> steps;  // in the order of time
  std::vector<Moment> moments;       // futures.h; empty: not asked
  std::set<std::string> hosts;       // of the steps
  std::string waits;                 // what they waited for then, as lines; empty: not asked
  std::string label = {};            // of the property, for people; empty: `property`
  // The faults of the run, in the order of its plan. Null: it is not known which are needed.
  std::optional<std::vector<ExplainedCause>> causes = {};
  bool at_end = false;     // story::Violation::at_end
  bool is_branch = false;  // story::Recipe::is_branch
  story::Race race = {};
  std::shared_ptr<const run_diff::Timeline> timeline = {};  // story::Story::timeline
  // Of a Trail, whose steps the text then has in place of the differences of `timeline`.
  std::optional<std::vector<std::string>> records = {};
};

// All events and faults, in the order of time.
std::vector<story::Step> all_steps(const story::Story& story);

// Records in the story what the runs without each fault of the trace have shown. Does nothing if
// the run that is told lacks the failure of the trace.
void blame(const runs::System& system, Retold& retold, const traces::Trace& trace,
           const std::optional<std::vector<traces::Verdict>>& without);

// The first violation of the property. Of those that the final check finds, the first one that
// names something to follow. REQUIRES: the story has one.
const story::Violation& explained_violation(const story::Story& story, const std::string& property);

// Explains the first violation of `property`, in at most `most` steps. REQUIRES: the story has one.
Explanation explanation_of(const story::Story& story, const std::string& property,
                           std::size_t most);

// Puts the trail's steps in place of the others.
void follow(Trail trail, Explanation& explanation);

// For a paper of `width` columns. `colour`: with the terminal's colours.
std::string to_text(const Explanation& explanation, std::size_t width, bool colour);
faults::Json to_json(const Explanation& explanation);

}  // namespace commands
