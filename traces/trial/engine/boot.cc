#include "traces/trial/engine/boot.h"

#include <algorithm>

#include "faults/fault.h"

namespace trial {

fuzz::Branch after_start_up(fuzz::Branch branch, const std::optional<Boot>& boot) {
  for (fuzz::Point& point : branch) {
    point.at_ms = std::max<std::int64_t>(point.at_ms, boot.value_or(Boot()).until.count());
  }
  return branch;
}

bool has_fault_before(const faults::Plan& plan, std::chrono::milliseconds until) {
  return std::ranges::any_of(
      plan.faults, [&](const faults::Fault& fault) { return fault.at_ms < until.count(); });
}

bool wait_for_calls_from(const Boot& boot, const faults::Plan& plan) {
  return !plan.faults.empty() && std::ranges::all_of(plan.faults, [&](const faults::Fault& fault) {
    return fault.at_call && fault.at_ms == boot.until.count();
  });
}

faults::Json to_json(const Boot& boot) {
  return {{"seed", boot.seed}, {"until_ms", boot.until.count()}};
}

std::optional<Boot> boot_in(const faults::Json& scenario, const std::string& where) {
  if (!scenario.contains(kBootMember)) {
    return std::nullopt;
  }
  faults::Fields fields(scenario.at(kBootMember), where + "." + kBootMember);
  const Boot boot{
      .seed = fields.natural("seed"),
      .until = std::chrono::milliseconds(fields.integer("until_ms", 1, faults::kDay_ms))};
  if (fields.has(kArmsFaultsMember)) {
    fields.boolean(kArmsFaultsMember);
  }
  fields.finish();
  return boot;
}

}  // namespace trial
