#include "properties/engine/processes/snapshot_memory.h"

#include <unistd.h>

#include <algorithm>
#include <charconv>
#include <cstdlib>
#include <string_view>

#include "faults/input.h"
#include "properties/engine/processes/cgroup.h"
#include "system/input/options.h"
#include "system/text/text.h"

namespace terminal {

std::uint64_t snapshot_memory_bytes() {
  const char* const value = std::getenv(kSnapshotMemoryVariable);
  const std::string_view text = value == nullptr ? "" : value;
  if (text.empty()) {
    const auto of_machine = static_cast<std::uint64_t>(sysconf(_SC_PHYS_PAGES)) *
                            static_cast<std::uint64_t>(sysconf(_SC_PAGESIZE));
    return std::min(of_machine, cgroup_memory_bytes().value_or(of_machine)) / 4;
  }
  std::uint32_t megabytes = 0;
  const auto [end, error] = std::from_chars(text.begin(), text.end(), megabytes);
  if (error != std::errc() || end != text.end()) {
    throw faults::InputError(
        fmt::format("{}: expected a number of megabytes, or 0 for no snapshots, got \"{}\"",
                    kSnapshotMemoryVariable, input::harmless(std::string(text))));
  }
  return std::uint64_t{megabytes} << 20;
}

}  // namespace terminal
