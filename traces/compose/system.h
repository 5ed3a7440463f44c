// A Compose project as a system. The engine plays its scene (scene.h).
#pragma once

#include <string>

#include "traces/trial/engine/setup_system.h"

namespace compose {

class ComposeSystem final : public trial::SetupSystem {
 public:
  // REQUIRES: `setup` has programs.
  ComposeSystem(trial::Setup setup, const std::string& called_as);

  std::string version_in_reports = {};  // of drawproof

  traces::Trace read(const std::string& trace_file) const override;
  std::string advice_for(const traces::Trace& trace) const override;
  std::optional<std::string> tell_with_rows(const traces::Trace& trace,
                                            const std::string& trace_file,
                                            const RetellingWithRows& write) const override;
  faults::Json rows_named_in(const traces::Trace& failure) const override;
  fuzz::ReportContext context(const fuzz::Overview& overview) const override;
  commands::FaultSpace fault_space(std::uint64_t seed) const override;
};

}  // namespace compose
