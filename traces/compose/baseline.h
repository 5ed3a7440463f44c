// The run without faults that comes before all seeds. It tells when faults should strike, what the
// project checks, and whether it starts at all. Its start-up is that of the first block of seeds.
#pragma once

#include "traces/compose/scene.h"

namespace compose {

struct Baseline {
  std::shared_ptr<Scene::Plan> plan = std::make_shared<Scene::Plan>();
  std::chrono::milliseconds faults_last{};  // from Plan::faults_from on
  faults::Json files;                       // see hashes_of()
  Words checks;                             // see trial::Source
  Words warnings;                           // see trial::Source
  std::optional<trial::Violation> set_up_failure;
  std::string failed_run;  // see trial::Source
};

// Makes the trial of a plan. `observed` is for its scenes, and may be null. All its trials have the
// same Source::boots.
using MakeTrial = std::function<trial::Trial(std::shared_ptr<const Scene::Plan> plan,
                                             std::shared_ptr<Scene::Observed> observed)>;

// Prints its progress and notes on standard error. Errors:
// faults::InputError if a program cannot be started, or the run dies.
Baseline run_baseline(const Project& project, const MakeTrial& make_trial);

// On standard error, without secrets.
void print_note(const Project& project, const std::string& text);

}  // namespace compose
