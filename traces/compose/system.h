// A Compose project as a system. The engine plays its scene (scene.h).
#pragma once

#include <string>

#include "traces/trial/engine/setup_system.h"

namespace compose {

class ComposeSystem final : public trial::SetupSystem {
 public:
  // `file`: the first Compose file. REQUIRES: `setup` has programs.
  ComposeSystem(trial::Setup setup, const std::string& file, const std::string& called_as);

  runs::Played play(const runs::Replay& replay) const override;
  runs::FaultSpace fault_space(std::uint64_t seed) const override;
};

}  // namespace compose
