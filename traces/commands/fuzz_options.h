// The options of `fuzz`, checked.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "traces/causes/budget.h"
#include "properties/engine/runs/system.h"
#include "traces/fuzz/fuzzer.h"

namespace commands {

// What the command line gives, before the system is chosen.
struct FuzzArguments {
  std::string time;  // empty: kTimeDefault, unless `runs` is given
  std::string runs;
  std::string jobs;                         // empty: one per processor
  std::vector<std::string> scenario_names;  // empty: all shipped ones
  std::string seed_base;                    // empty: drawn, see --help
  std::string findings = "findings";        // the folder for traces
  std::string db = "campaign.db";
  std::string shard;  // "i/n"; empty: 0/1
  std::string junit;
  std::string sarif;
  std::string hang_after = "60s";
  std::string repeat = "5";    // percent
  std::string shrink = "auto";  // for each finding; "0": do not shrink
  bool annotations = false;
  bool json = false;
  bool resume = false;
  std::string summary = {};  // a file to append to
  std::string search = {};   // empty: see --help
  bool stops_at_first = false;
  bool force = false;  // reports may replace files of others
};

struct FuzzOptions : FuzzArguments {
  explicit FuzzOptions(const runs::System& tried, FuzzArguments given = {})
      : FuzzArguments(std::move(given)), system(tried) {}

  const runs::System& system;
  // Set by check().
  std::shared_ptr<const runs::System> selected;  // with these scenarios
  fuzz::FuzzerOptions fuzzer;

  static constexpr const char* kTimeDefault = "10m";

  // For --resume: takes from the campaign all options that the user did not give. Errors:
  // faults::InputError if the campaign ran other code than this program.
  void continue_with(const fuzz::Resumable& campaign);
  // Reads the scenarios. Errors: faults::InputError.
  void check();
  fuzz::Identity identity() const;
  std::FILE* out() const { return json ? stderr : stdout; }  // for all but the JSON
};

}  // namespace commands
