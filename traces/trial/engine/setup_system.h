// A system whose runs the engine plays. Each kind of system derives from it.
#pragma once

#include "properties/engine/runs/system.h"
#include "traces/trial/engine/setup.h"

namespace trial {

class AimedSnapshots;
struct AimedRunner;

// For runs::Baseline::set_up_failure.
fuzz::Failure as_failure(const Violation& violation);

class SetupSystem : public runs::System {
 public:
  // `called_as`: the program, for command lines that people can copy.
  SetupSystem(Setup setup, const std::string& called_as);

  const Setup& setup() const { return setup_; }

  traces::Trace draw(const fuzz::Task& task) const override;
  runs::Played play(const runs::Replay& replay) const override;

  // The result is a SetupSystem, so it lacks what a derived class has overridden.
  std::shared_ptr<const runs::System> select(const runs::Selection& selection) const override;
  runs::PlayedSeed play_seed(const fuzz::Task& task, bool from_second_0) const override;
  runs::Prepared prepare(const runs::NextRun& next) const override;
  runs::FaultSpace fault_space(std::uint64_t seed) const override;

 private:
  Setup setup_for(const fuzz::Task& task) const;
  AimedRunner aimed_runner() const;

  Setup setup_;
  std::shared_ptr<AimedSnapshots> aimed_snapshots_;  // null: its runs share no start-up
};

}  // namespace trial
