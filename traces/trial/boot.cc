#include "traces/trial/boot.h"

#include "faults/fault.h"

namespace trial {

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
  fields.finish();
  return boot;
}

}  // namespace trial
