#include "traces/lottery/play.h"

#include <algorithm>

#include "properties/engine/processes/interrupt.h"
#include "traces/lottery/aim/call_watch.h"
#include "traces/terminal/progress.h"

namespace cli {

Played play(const Recipe& recipe, const Playing& how) {
  std::optional<CallWatch> watch;
  properties::Universe universe(recipe.scenario, recipe.seed, recipe.plan, recipe.workload);
  if (how.targets != nullptr || std::ranges::any_of(recipe.plan.faults, [](const auto& fault) {
        return fault.at_call.has_value();
      })) {
    watch.emplace(universe, recipe.scenario);
  }
  universe.replay(recipe.tape);
  if (how.records) {
    universe.record();
  }
  if (how.before) {
    how.before(universe);
  }
  terminal::ProgressLine line(how.shown_as == nullptr);
  properties::Report report = universe.run([&](const properties::Progress& progress) {
    if (how.shown_as != nullptr) {
      line.show(static_cast<std::uint64_t>(progress.now.time_since_epoch().count()),
                static_cast<std::uint64_t>(progress.expected_end.time_since_epoch().count()),
                how.shown_as + std::to_string(progress.events) + " events");
    }
    return (!how.go_on || how.go_on(universe, progress)) &&
           !(how.heeds_interrupts && terminal::interrupted());
  });
  if (how.after) {
    how.after(universe);
  }
  return {
      std::move(report), universe.host_names(), universe.recording(),
      watch && how.targets != nullptr ? watch->seen(*how.targets, how.sees_until) : aim::Seen()};
}

std::string parting(const Played& a, const Played& b) {
  const Played& larger = a.host_names.size() > b.host_names.size() ? a : b;
  const auto found = compare(a.recording, b.recording, larger.host_names);
  return found ? found->report : "";
}

}  // namespace cli
