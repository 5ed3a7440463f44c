// A trial in C++ as a system: its steps can be simplified and repeated, and its source file is
// where reports place its findings.
#pragma once

#include "traces/trial/engine/setup_system.h"

namespace trial {

class CompiledSystem final : public SetupSystem {
 public:
  // `setup`: that of `trial`. Ownership: `trial` outlives it.
  CompiledSystem(const Trial& trial, Setup setup, const std::string& called_as);

  runs::FaultSpace fault_space(std::uint64_t seed) const override;
  void prepare_shrinking(traces::Trace& trace, traces::ShrinkingOptions& options) const override;

 private:
  void add_repeats(const std::vector<Step>& steps, runs::FaultSpace& space) const;

  const Trial& trial_;
};

}  // namespace trial
