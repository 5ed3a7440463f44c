// Runs the traces of earlier findings again, before a campaign looks for new ones.
//
// The folder of findings is the memory of campaigns. Beside a trace NAME.json that has come to
// hold, NAME.fixed names the build with which it did. So later builds do not report that fix again,
// and know the finding as new if it comes back. Its second line is Retried::fingerprint.
#pragma once

#include <cstddef>
#include <cstdio>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "properties/engine/runs/system.h"
#include "traces/fuzz/kinship.h"

namespace commands {

struct KnownFinding {
  enum class Now { fails, holds, untried, not_reproduced };

  fuzz::Examined examined;  // how it fails now, or else how it failed
  Now now = Now::untried;
  std::string fixed_by = {};  // a fixer_of(); empty: it failed when it was last tried
  std::string fingerprint = {};  // see Retried
};

struct KnownFindings {
  std::size_t tried = 0;
  std::vector<fuzz::FindingView> failing;
  int code = 0;  // the exit code of the worst one that still fails
  std::vector<KnownFinding> all = {};

  // The files of the traces that hold now, whole and small.
  std::set<std::string> outdated() const;
};

struct KnownChoice {
  // Of the traces that this very commit has written, only those count that these scenarios draw.
  std::vector<std::string> scenarios = {};
  std::set<std::string> except = {};  // files
};

// Runs the traces in `folder` and in the folders below it, and tells on `out`, unless that is null,
// which still fail. Of a trace and its small version only the small one counts. `jobs`: how many at
// the same time. REQUIRES: this process has never made a universe.
KnownFindings try_known_findings(const runs::System& system, const std::string& folder, std::size_t jobs,
                                 std::FILE* out, const KnownChoice& choice = {});

// For a trace that holds now (retry.h). Sets `known.now`.
// Returns the run near it that fails, if there is one.
std::optional<traces::Trace> retry_known(const runs::System& system, const traces::Trace& trace,
                                         std::size_t jobs, KnownFinding& known);

// The build, and the commit in CI, because the build of a trial does not cover its guests.
std::string fixer_of(const runs::System& system);

// Marks the traces of Overview::fixed, and removes the marks of what fails again.
void remember_fixes(const runs::System& system, const KnownFindings& known,
                    const fuzz::Overview& overview);

// Where a campaign keeps the traces of a scenario.
std::string folder_of(const std::string& findings, const std::string& scenario);

// Null: the run did not fail.
std::optional<fuzz::Cause> cause_of(const traces::Verdict& verdict);

}  // namespace commands
