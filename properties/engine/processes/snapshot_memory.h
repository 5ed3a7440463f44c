// How much memory the snapshots of one command may take (properties/engine/processes/snapshot.h).
#pragma once

#include <cstdint>

namespace terminal {

inline constexpr const char* kSnapshotMemoryVariable = "DRAWPROOF_SNAPSHOT_MB";

// What that variable says; without it, a quarter of what the machine or the control group has.
// Errors: faults::InputError.
std::uint64_t snapshot_memory_bytes();

}  // namespace terminal
