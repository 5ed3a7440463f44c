// Reads the limits of processor time and memory that control groups, of version 1 or 2, give this
// process.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

namespace terminal {

// The smallest quota of the process's group and its visible ancestors, in processors, rounded up.
// Null: there is none, or it cannot be read. `root` is put before every path.
std::optional<std::size_t> cgroup_processors(const std::string& root = "");
// The same for the smallest limit of memory.
std::optional<std::uint64_t> cgroup_memory_bytes(const std::string& root = "");

}  // namespace terminal
