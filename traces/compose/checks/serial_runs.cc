#include "traces/compose/checks/serial_runs.h"

#include <algorithm>
#include <utility>

#include "properties/engine/observed/order.h"
#include "traces/trial/engine/boot.h"
#include "traces/trial/engine/reference_runs.h"

namespace compose {

SerialRuns::SerialRuns(const Project& project, const trial::Facilities& facilities,
                       const Schedule& judged, const rows::Tables& tables, std::int64_t read_at_us)
    : project_(project),
      facilities_(facilities),
      tables_(tables),
      read_at_us_(read_at_us),
      has_late_writes_(std::ranges::any_of(judged, &Scheduled::writes_after_answer)) {}

std::optional<SerialRun> SerialRuns::in_order_of_arrival() const {
  return in_order_of_arrival(without_faults(facilities_.recipe));
}

// The start-up changes too, because a program seeds its random numbers when it starts. All runs of
// one start-up get the same seed here, so they share the result.
std::optional<SerialRun> SerialRuns::with_other_seed() const {
  constexpr std::uint64_t kFarAway = std::uint64_t{1} << 40U;
  traces::Trace recipe = without_faults(facilities_.recipe);
  std::optional<trial::Boot> boot = trial::boot_in(recipe.scenario);
  recipe.seed = (boot ? boot->seed : recipe.seed) ^ kFarAway;
  if (boot) {
    boot->seed = recipe.seed;
    recipe.scenario[trial::kBootMember] = to_json(*boot);
  }
  return in_order_of_arrival(std::move(recipe));
}

// A clock that jumps makes things expire, which is an ordinary outcome. So those faults stay.
std::optional<SerialRun> SerialRuns::following(const Schedule& schedule,
                                               const std::vector<JobPause>& job_pauses) const {
  traces::Trace recipe = without_faults(facilities_.recipe);
  std::ranges::copy_if(
      facilities_.recipe.plan.faults, std::back_inserter(recipe.plan.faults),
      [](const faults::Fault& it) { return shape_of(it.kind).family == faults::Family::clock; });
  return ask(recipe, {{kAskSchedule, to_json(schedule)},
                      {kAskWaits, has_late_writes_},
                      {kAskReadAt, read_at_us_},
                      {kAskJobPauses, to_json(job_pauses)}});
}

// The duration is set anew, because that of the recipe depends on its faults.
std::optional<SerialRun> SerialRuns::in_order_of_arrival(traces::Trace recipe) const {
  using std::chrono::seconds;
  const trial::Boot boot = trial::boot_in(recipe.scenario).value_or(trial::Boot());
  recipe.scenario["duration_s"] =
      (std::chrono::ceil<seconds>(boot.until) + project_.duration.value_or(seconds(1))).count();
  return ask(
      recipe,
      {{kAskSchedule, faults::Json::array()}, {kAskWaits, has_late_writes_}, {kAskReadAt, 0}});
}

std::optional<SerialRun> SerialRuns::ask(const traces::Trace& recipe,
                                         const faults::Json& question) const {
  const std::optional<faults::Json> answer = facilities_.references->ask(recipe, question);
  if (!answer || !answer->contains(kAnswerTables)) {
    return std::nullopt;
  }
  rows::Tables tables = rows::tables_from(answer->at(kAnswerTables));
  const auto are_alike = [](const rows::Table& a, const rows::Table& b) {
    return std::ranges::equal(a.columns, b.columns, {}, &rows::Column::name, &rows::Column::name);
  };
  if (!std::ranges::equal(tables, tables_, are_alike)) {
    return std::nullopt;
  }
  return SerialRun{.tables = std::move(tables),
                   .start = rows::tables_from(answer->at(kAnswerStart)),
                   .is_faithful = answer->at(kAnswerIsFaithful).get<bool>(),
                   .wordings = answer->at(kAnswerWordings).get<Wordings>(),
                   .overtaken = answer->at(kAnswerOvertaken).get<std::vector<std::size_t>>(),
                   .accepted = answer->at(kAnswerAccepted).get<std::set<std::size_t>>(),
                   .refusals = answer->at(kAnswerRefusals).get<std::size_t>()};
}

traces::Trace without_faults(traces::Trace recipe) {
  recipe.plan = {};
  recipe.scenario.erase(orders::kOrderMember);
  if (recipe.scenario.contains(trial::kBootMember)) {
    recipe.scenario[trial::kBootMember].erase(trial::kArmsFaultsMember);
  }
  recipe.checkpoints.clear();
  recipe.note.clear();
  recipe.verdict = {};
  return recipe;
}

}  // namespace compose
