#include "traces/causes/passing_run.h"

#include <algorithm>

#include "properties/engine/observed/order.h"
#include "properties/engine/processes/interrupt.h"
#include "properties/engine/processes/workers.h"
#include "properties/engine/runs/system.h"
#include "traces/causes/explanation.h"
#include "traces/explain/timeline.h"

namespace commands {
namespace {

std::optional<rows::History> history_in(const faults::Json& json) {
  return json.is_null() ? std::nullopt : std::optional(rows::history_from(json));
}

std::optional<run_diff::Histories> histories_of(const faults::Json& failing,
                                                const std::optional<PassingRun>& passing,
                                                const faults::Json& subject) {
  std::optional<rows::History> history = history_in(failing);
  if (!history || history->changes.empty()) {
    return std::nullopt;
  }
  return run_diff::Histories{.failing = std::move(*history),
                             .passing = passing ? history_in(passing->run.history) : std::nullopt,
                             .subject = rows::subject_from(subject)};
}

}  // namespace

std::optional<PassingRun> nearest_passing_run(
    const runs::System& system, const traces::Trace& trace,
    const std::optional<std::vector<traces::Verdict>>& without) {
  if (!runs::is_failure(trace.verdict)) {
    return std::nullopt;
  }
  traces::Trace recipe = trace;
  std::vector<faults::Fault>& faults = recipe.plan.faults;
  std::size_t number = without ? without->size() : 0;
  while (number > 0 && without && (*without)[number - 1].outcome != traces::Outcome::holds) {
    --number;
  }
  std::string name = faults.size() == 1 ? "the run without the fault" : "the run without faults";
  if (number > 0 && faults.size() > 1) {
    faults.erase(faults.begin() + static_cast<std::ptrdiff_t>(number) - 1);
    name = "the run without fault " + std::to_string(number);
  } else if (!faults.empty() && (number > 0 || !without || faults.size() > 1)) {
    faults.clear();
  } else if (faults.empty() && recipe.scenario.erase(orders::kOrderMember) != 0) {
    name = "the run without this order";
  } else {
    return std::nullopt;
  }
  std::optional<Rerun> run = rerun_with_rows(system, recipe);
  if (!run || run->trace.verdict.outcome != traces::Outcome::holds) {
    return std::nullopt;
  }
  return PassingRun{.run = std::move(*run), .name = name};
}

std::optional<std::string> retold_with_histories(const runs::System& system,
                                                 const traces::Trace& trace,
                                                 const std::string& file,
                                                 const std::optional<PassingRun>& passing,
                                                 const RetellingWithHistories& write) {
  if (runs::is_failure(trace.verdict)) {
    const auto write_with_rows = [&](Retold& run) {
      return write(run, histories_of(run.history, passing, run.failed_rows));
    };
    const auto work = [&] {
      return tell(system, {.trace = trace, .reads_rows = true}, file, write_with_rows).value();
    };
    if (std::optional<std::string> text = runs::answer_to({.work = work}, terminal::interrupted)) {
      return text;
    }
  }
  return retold(system, trace, file, [&](Retold& run) { return write(run, std::nullopt); });
}

void compare_with(const std::optional<PassingRun>& passing,
                  const std::optional<run_diff::Histories>& histories, story::Story& story,
                  const std::string& property) {
  constexpr std::size_t kLines = 25;
  constexpr std::size_t kLinesBesideEvents = 16;
  const story::Violation& violation = explained_violation(story, property);
  const bool is_told_by_calls = story.narration.is_told_by_calls;
  const std::vector<story::CallRow> calls = story::call_rows(story);
  std::optional<run_diff::RunWithCalls> other;
  if (passing) {
    other.emplace(
        run_diff::RunWithCalls{.story = passing->run.story, .calls = *passing->run.calls});
  }
  const auto timeline = std::make_shared<run_diff::Timeline>(run_diff::timeline_of(
      {.story = story, .calls = calls}, violation, other,
      is_told_by_calls ? kLines : kLinesBesideEvents, histories ? &*histories : nullptr));
  timeline->passing_run = passing ? passing->name : "";
  timeline->violation = static_cast<std::size_t>(&violation - story.violations.data());
  story.race = timeline->race;
  story.timeline = timeline;
}

}  // namespace commands
