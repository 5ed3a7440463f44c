// The start-up that a block of seeds shares. It runs without faults and takes all its random
// choices from a boot seed. The seed of a run decides only what comes after it.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

#include "faults/input.h"
#include "faults/plan.h"
#include "properties/engine/runs/branch.h"

namespace trial {

struct Boot {
  std::uint64_t seed = 0;
  std::chrono::milliseconds until{};  // the first moment that belongs to the run's own seed
  bool operator==(const Boot&) const = default;
};

inline constexpr const char* kBootMember = "boot";  // of a scenario

// A branch shares the start-up too, so its points within that are moved to the end of it.
fuzz::Branch after_start_up(fuzz::Branch branch, const std::optional<Boot>& boot);

// A run with such a fault cannot share its start-up, although that still has the boot seed.
bool has_fault_before(const faults::Plan& plan, std::chrono::milliseconds until);

// Whether the plan has faults, and each waits for a call from the end of the start-up on.
bool wait_for_calls_from(const Boot& boot, const faults::Plan& plan);

// A member of kBootMember. True: such faults begin to wait without an event of their own. So the
// run has the digest of its seed without faults until one strikes, and can share a snapshot with
// it. Released traces lack it, and have those events.
inline constexpr const char* kArmsFaultsMember = "arms_faults";

faults::Json to_json(const Boot& boot);
// Null: the scenario has none. Errors: faults::InputError.
std::optional<Boot> boot_in(const faults::Json& scenario, const std::string& where = "scenario");

}  // namespace trial
