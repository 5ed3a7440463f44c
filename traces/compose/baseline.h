// The run without faults that comes before all seeds. It tells when faults should strike, what the
// project checks, and whether it starts at all. Its start-up is that of the first block of seeds.
#pragma once

#include "properties/engine/runs/evidence.h"
#include "properties/engine/runs/task.h"
#include "traces/compose/scene.h"
#include "traces/trial/engine/setup.h"

namespace compose {

struct Baseline {
  std::shared_ptr<trial::Boots> boots;
  std::shared_ptr<ScenePlan> plan = std::make_shared<ScenePlan>();
  std::chrono::milliseconds faults_last{};  // from ScenePlan::faults_from on
  faults::Json files = {};                  // see hashes_of()
  StartUpCalls start_up_calls = {};
  fuzz::Evidence evidence = {};
  std::optional<trial::Violation> set_up_failure = {};
  std::optional<fuzz::Result> failed_run = {};
  // It has failed, but perhaps only because its times were not those of a seed.
  bool is_suspect = false;
  std::string check_error = {};  // as in Observed
  TlsLinks encrypted_links = {};
  TlsLinks needed_tls = {};  // if not empty, the run must be made again with their TLS
  // The message of a final check that has failed in the first run, and that seed 1 must confirm.
  std::string final_failure = {};

  bool has_failed() const { return set_up_failure || failed_run || is_suspect; }
};

// An empty store of start-up snapshots.
std::shared_ptr<trial::Boots> new_boots();

// Makes the setup of a plan. `observed` is for its scenes, and may be null.
using MakeSetup = std::function<trial::Setup(std::shared_ptr<trial::Boots> boots,
                                             std::shared_ptr<const ScenePlan> plan,
                                             std::shared_ptr<Observed> observed)>;

// It is made again if a link to a database has used TLS, to decline that (database_tls.h). Prints
// its progress and notes on standard error. Errors: faults::InputError if a program cannot be
// started, a check cannot be run, or the run dies.
Baseline run_baseline(const Project& project, const MakeSetup& make_setup);

// The setup for seeds.
trial::Setup with_times_of(const Baseline& baseline, trial::Setup setup);

// The run of this seed without faults. Null: it does not fail.
std::optional<fuzz::Result> failure_without_faults(const Project& project, trial::Setup setup,
                                                   std::uint64_t seed);

// Seed 1 without faults, which goes on for Project::linger after its clients have ended.
fuzz::Result run_for_late_effects(const Project& project, trial::Setup setup);

// On standard error, without secrets.
void print_note(const Project& project, const std::string& text);

}  // namespace compose
