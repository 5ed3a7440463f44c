// A system whose runs the engine plays. Each kind of system derives from it, and adds its words.
#pragma once

#include "traces/runs/system.h"
#include "traces/trial/engine/setup.h"

namespace trial {

class AimedSnapshots;
struct AimedRunner;

// For runs::System::set_up_failure.
fuzz::Failure as_failure(const Violation& violation);

class SetupSystem : public runs::System {
 public:
  // `called_as`: the program, for command lines that people can copy.
  SetupSystem(Setup setup, const std::string& called_as);

  const Setup& setup() const { return setup_; }

  traces::Trace draw(const fuzz::Task& task) const override;
  runs::Played play(const runs::Replay& replay) const override;

  // The result draws, plays and shows seeds. It lacks what a derived class has overridden.
  std::shared_ptr<const runs::System> select(const runs::Selection& selection) const override;
  runs::PlayedSeed play_seed(const fuzz::Task& task, bool from_second_0) const override;
  std::optional<std::uint64_t> start_up_of(std::uint64_t seed) const override;
  void prepare_seed(std::uint64_t seed) const override;
  void prepare_aimed(const fuzz::Task& task) const override;
  void end_aimed() const override;
  void prepare_runs_of(const traces::Trace& trace) const override;
  std::string where_runs_differ(std::uint64_t seed) const override;
  commands::FaultSpace fault_space(std::uint64_t seed) const override;

  commands::Replayed show(const runs::Showing& showing) const override;
  bool is_of_another(const faults::Json& scenario) const override;
  traces::Trace read(const std::string& trace_file) const override;
  story::Narration narration() const override;
  std::int64_t start_of_faults_ms(const traces::Trace& trace) const override;
  std::vector<std::string> probes() const override;
  std::optional<std::string> parting(const terminal::TraceFile& a,
                                     const terminal::TraceFile& b) const override;

 private:
  Setup setup_for(const fuzz::Task& task) const;
  AimedRunner aimed_runner() const;

  Setup setup_;
  std::shared_ptr<AimedSnapshots> aimed_snapshots_;  // null: its runs share no start-up
};

}  // namespace trial
