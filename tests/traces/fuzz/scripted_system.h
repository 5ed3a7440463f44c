// A system whose seeds have the results that a function gives.
#pragma once

#include <functional>
#include <stdexcept>

#include "properties/engine/runs/system.h"

namespace fuzz_test {

class ScriptedSystem final : public runs::System {
 public:
  using Script = std::function<fuzz::Result(const fuzz::Task&)>;

  explicit ScriptedSystem(Script script = {}) : run(std::move(script)) {}

  Script run;

  runs::PlayedSeed play_seed(const fuzz::Task& task, bool /*from_second_0*/) const override {
    return {.result = run(task)};
  }
  traces::Trace draw(const fuzz::Task& /*task*/) const override {
    throw std::logic_error("a campaign draws no recipe itself");
  }
  runs::Played play(const runs::Replay& /*replay*/) const override {
    throw std::logic_error("a campaign plays no trace itself");
  }
};

}  // namespace fuzz_test
