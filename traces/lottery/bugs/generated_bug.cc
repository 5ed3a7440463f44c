#include "traces/lottery/bugs/generated_bug.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <string>

#include "faults/input.h"
#include "properties/engine/processes/apart.h"
#include "properties/engine/processes/interrupt.h"
#include "system/rpc/parse.h"
#include "traces/commands/temporary_folder.h"
#include "traces/terminal/progress.h"

namespace cli {
namespace {

// A generated bug may make a program spin for ever. It gets at least this processor time for a
// sweep, and five times what the original took.
constexpr int kGeneratedLimit_s = 45;

// The digests of all seeds of a sweep; empty when something failed.
std::string digests_of(const std::string& program, const BugsOptions& options, const Bug& bug,
                       const commands::TemporaryFolder<>& folder, int limit_s,
                       std::optional<std::string>& output) {
  const std::string file = folder.path() + "/digests";
  output = traces::output_of(
      {program, "run", "--scenario", scenario_of(options, bug), "--json", "--seeds",
       seeds_of(options, bug), "--stop-at-first", "--digests", file, "--explain", "0"},
      limit_s);
  std::ifstream stream(file);
  return {std::istreambuf_iterator<char>(stream), {}};
}

struct OriginalSweep {
  std::string digests;
  int took_s = 0;
};

// What the program without the bug does in the same sweep.
const OriginalSweep& original_sweep(const BugsOptions& options, const Bug& bug) {
  static std::map<std::string, OriginalSweep> known;
  OriginalSweep& sweep = known[scenario_of(options, bug) + " " + seeds_of(options, bug)];
  if (sweep.digests.empty()) {
    const double before_s = traces::processor_spent_s();
    const commands::TemporaryFolder<> folder;
    std::optional<std::string> output;
    sweep.digests = digests_of("/proc/self/exe", options, bug, folder, 0, output);
    sweep.took_s = static_cast<int>(traces::processor_spent_s() - before_s);
  }
  return sweep;
}

// The property that failed first, or how else the program ended. Empty: it survived.
std::string killer_of(const std::optional<std::string>& output, std::uint64_t& runs) {
  if (!output) {
    return "hang";
  }
  const faults::Json summary = rpc::try_parse(*output);
  if (summary.is_discarded()) {
    return "crash";
  }
  runs = summary.at("seeds");
  const faults::Json& findings = summary.at("findings");
  if (findings.empty()) {
    return "";
  }
  const std::string property = findings.front().at("property");
  return property.empty() ? "abort" : property;
}

}  // namespace

std::optional<TriedBug> try_generated(const BugsOptions& options, const Bug& bug) {
  const std::string program = program_of(options, bug);
  if (!std::filesystem::exists(program)) {
    print_row(bug, "-", "NOT BUILT", 0, 0, "-", "");
    return TriedBug{true, false};
  }
  const OriginalSweep& original = original_sweep(options, bug);
  const terminal::ProgressLine clock(true);
  const commands::TemporaryFolder<> folder;
  std::optional<std::string> output;
  const std::string digests = digests_of(program, options, bug, folder,
                                         std::max(kGeneratedLimit_s, 5 * original.took_s), output);
  if (terminal::interrupted()) {
    return std::nullopt;
  }
  std::uint64_t runs = 0;
  const std::string killer = killer_of(output, runs);
  const bool same = killer.empty() && digests == original.digests;
  print_row(bug, scenario_of(options, bug), killer.empty() ? "SURVIVED" : "killed", runs,
            clock.elapsed_s(), killer.empty() ? "-" : killer,
            !killer.empty() ? ""
            : same          ? "same digests"
                            : "other digests");
  return TriedBug{!killer.empty(), false};
}

}  // namespace cli
