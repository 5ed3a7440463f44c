// The run without faults that comes before all seeds. It tells when faults should strike, what the
// project checks, and whether it starts at all.
#pragma once

#include "traces/compose/scene.h"

namespace compose {

struct Baseline {
  Scene::Plan plan;
  std::chrono::milliseconds faults_last{};  // from Plan::faults_from on
  faults::Json files;                       // see hashes_of()
  Words checks;                             // see trial::Source
  Words warnings;                           // see trial::Source
  std::optional<trial::Violation> set_up_failure;
};

// Makes the trial of a plan. `observed` is for its scenes.
using MakeTrial = std::function<trial::Trial(const Scene::Plan& plan, Scene::Observed* observed)>;

// Runs in another process, and prints its progress and notes on standard error. Errors:
// faults::InputError if a program cannot be started, or the run dies.
Baseline run_baseline(const Project& project, const MakeTrial& make_trial);

// On standard error, without secrets.
void print_note(const Project& project, const std::string& text);

}  // namespace compose
