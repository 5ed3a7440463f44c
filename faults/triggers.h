// Counts messages and tasks for the faults that name one (Fault::at_message, Fault::after_task).
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>

#include "faults/fault.h"
#include "simnet/world.h"

namespace faults {

class Triggers {
 public:
  // `strike` gets the number of a fault whose trigger has come. REQUIRES: this lives as long as the
  // world runs.
  Triggers(simnet::World& world, std::function<void(std::size_t)> strike);
  Triggers(const Triggers&) = delete;
  Triggers& operator=(const Triggers&) = delete;
  ~Triggers() = default;

  static bool waits(const Fault& fault) { return fault.at_message != 0 || fault.after_task != 0; }

  // Counts from now on. REQUIRES: waits(fault), and the fault outlives this.
  void arm(std::size_t number, const Fault& fault);

 private:
  struct Armed {
    const Fault* fault = nullptr;
    std::int64_t left = 0;
  };

  void count(const std::function<bool(const Fault&)>& is_for);

  simnet::World& world_;
  const std::function<void(std::size_t)> strike_;
  std::map<std::size_t, Armed> armed_;
};

}  // namespace faults
