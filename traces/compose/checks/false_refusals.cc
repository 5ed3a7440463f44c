#include "traces/compose/checks/false_refusals.h"

#include <algorithm>
#include <utility>

namespace compose {
namespace {

bool is_refused_after_a_write(const Scheduled& it) {
  return it.is_refused && !it.has_failed && it.asks_for_write && it.has_written;
}

// Two clients who want the same thing may then only have changed places.
bool refuses_another(const Schedule& schedule, const SerialRun& serial) {
  return std::ranges::any_of(serial.wordings, [&](const auto& answered) {
    const Scheduled& request = schedule.at(answered.first);
    return request.asks_for_write && !request.is_refused &&
           !serial.accepted.contains(answered.first);
  });
}

// They may have written only to tables that are not compared. All are left out together, because
// another refused client would take the place of one.
bool have_refused_changed_the_rows(const SerialRuns& runs, SerialSamples& samples,
                                   const Schedule& schedule) {
  std::optional<SerialRun> without = runs.following(without_refused(schedule).at(0), {});
  return without && samples.distance_to(std::move(without->tables)) > 0;
}

}  // namespace

std::set<std::string> refusals_with_effect(const SerialRuns& runs, SerialSamples& samples,
                                           const Schedule& schedule, std::size_t usual_refusals) {
  if (std::cmp_less_equal(std::ranges::count_if(schedule, &Scheduled::is_refused),
                          usual_refusals) ||
      std::ranges::none_of(schedule, is_refused_after_a_write)) {
    return {};
  }
  const std::optional<SerialRun> serial = runs.following(schedule, {});
  if (!serial || refuses_another(schedule, *serial) || samples.distance_to(serial->tables) > 0) {
    return {};
  }
  std::set<std::string> operations;
  for (const std::size_t place : serial->accepted) {
    if (is_refused_after_a_write(schedule.at(place))) {
      operations.insert(schedule[place].name.operation);
    }
  }
  if (operations.empty() || !have_refused_changed_the_rows(runs, samples, schedule)) {
    return {};
  }
  return operations;
}

}  // namespace compose
