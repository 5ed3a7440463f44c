#include "traces/lottery/story_of.h"

#include "traces/lottery/curves.h"
#include "traces/lottery/run_options.h"
#include "traces/lottery/trace_of.h"
#include "traces/lottery/trail/note_taker.h"
#include "traces/lottery/trail/trail.h"
#include "traces/lottery/waits.h"
#include "traces/story/retold.h"
#include "traces/version.h"

namespace cli {
namespace {

story::Recipe told(const RunOptions& run, const traces::Trace& trace,
                   const properties::Report& report) {
  story::Recipe recipe;
  recipe.scenario = run.scenario.name;
  recipe.about = run.scenario.about;
  recipe.seed = run.seed;
  recipe.version = version();
  recipe.commit = commit();
  recipe.trace_commit = trace.made_by.commit;
  recipe.digest = traces::hex(report.digest);
  recipe.outcome = traces::to_string(outcome_of(report.verdict));
  recipe.note = trace.note;
  recipe.faults = trace.plan.faults.size();
  recipe.is_branch = std::ranges::any_of(trace.tape, simnet::Tape::is_reseed);
  return recipe;
}

}  // namespace

runs::Played told_run_of(const traces::Trace& trace) {
  const RunOptions run = recipe_of(trace, "trace", "");
  std::optional<trail::NoteTaker> collector;
  const auto played = [&](bool reads_all_rows) {
    const auto collect = [&](properties::Universe& universe) {
      collector.emplace(universe, reads_all_rows);
    };
    return play(run.recipe(run.seed), {.shown_as = "", .before = collect}).report;
  };
  // Only all rows show a change that the rules do not expect.
  properties::Report report = played(true);
  if (report.whole && !compare(trace, report).same) {
    report = played(false);
  }
  if (!report.whole) {
    return {.trace = trace};
  }
  story::Retold retold{.story = collector->finish(report, told(run, trace, report)),
                       .waits = std::bind_front(waits_text, report.waits)};
  retold.trail_to = [notes = collector->notes()](const story::Story& story,
                                                 const story::Violation& violation) {
    return trail::trail_to(story, notes, violation);
  };
  Curves curves = curves_of(report);
  retold.story.curves = std::move(curves.curves);
  retold.story.slice_s = curves.slice_s;
  return {.trace = trace_of(run.recipe(run.seed), report),
          .compared = compare(trace, report),
          .retold = std::make_shared<story::Retold>(std::move(retold))};
}

}  // namespace cli
