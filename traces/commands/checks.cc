#include "traces/commands/checks.h"

#include "system/input/options.h"
#include "traces/text.h"

namespace commands {

std::vector<std::string> warnings_of(const Checks& checks) {
  std::vector<std::string> warnings = checks.warnings;
  if (checks.checked.empty()) {
    warnings.emplace_back(
        "nothing was checked but crashes. Add a client, a final service, a healthcheck or an "
        "assertion");
  }
  if (checks.expects_faults && checks.faults == 0) {
    warnings.emplace_back("no fault has struck, so nothing is known about how it survives one");
  }
  return warnings;
}

std::string rows_of(const Checks& checks) {
  std::vector<std::string> all = checks.checked;
  all.emplace_back("that no process crashes");
  std::string rows =
      "Checked        " + input::harmless(fmt::format("{}", fmt::join(all, "; "))) + "\n";
  for (const std::string& warning : warnings_of(checks)) {
    rows += "Warning        " + warning + "\n";
  }
  return rows;
}

faults::Json json_of(const Checks& checks) {
  return {{"checked", checks.checked}, {"warnings", warnings_of(checks)}};
}

}  // namespace commands
