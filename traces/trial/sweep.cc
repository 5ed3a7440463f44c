#include "traces/trial/sweep.h"

#include <algorithm>

#include "traces/text.h"
#include "traces/trial/parting.h"
#include "traces/trial/play.h"

namespace trial {
namespace {

fuzz::Result run(const Trial& trial, const fuzz::Task& task) {
  const Played played = play(trial, {.seed = task.seed});
  const traces::Verdict& verdict = played.trace.verdict;
  commands::Counted counted{played.events, verdict.at_us, played.struck, played.situations,
                            {}, played.trace.checkpoints};
  counted.violated.assign(played.violated.begin(), played.violated.end());
  return commands::result_of(verdict, counted, task.compared, [&] { return played.trace; });
}

}  // namespace

fuzz::Subject subject_of(const Trial& trial) {
  return {.run = [&trial](const fuzz::Task& task) { return run(trial, task); },
          .program = {},
          .request = {}};
}

Swept sweep(const Trial& trial, const SweepOptions& options) {
  const auto reword = [&](const fuzz::Done& done, std::vector<fuzz::Failure>& failures) {
    for (fuzz::Failure& failure : failures) {
      if (failure.cause.kind == fuzz::Kind::non_determinism) {
        failure.message = parting(trial, done.first.task.seed);
      }
    }
    return true;
  };
  Swept swept = commands::sweep_seeds(subject_of(trial), options, reword);
  fuzz::Counts reached = swept.reached;
  for (const auto& [situation, percent] : trial.sometimes) {
    const std::uint64_t needed = std::max<std::uint64_t>(1, swept.seeds * percent / 100);
    if (reached[situation] < needed) {
      swept.missed.push_back(fmt::format("\"{}\" in {} of {} seeds, expected {}", situation,
                                         reached[situation], swept.seeds, needed));
    }
  }
  return swept;
}

}  // namespace trial
