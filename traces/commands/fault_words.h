// Faults as people type them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "properties/engine/runs/system.h"

namespace commands {

// Removes the faults that these texts name: N, the number in the plan; KIND[:HOST][@SECONDS], all
// that match; or "all". Returns how many. Errors: faults::InputError naming `option`, also if a
// text names none.
std::size_t remove_faults(traces::Trace& trace, const std::vector<std::string>& texts,
                          const std::string& option);

// Adds KIND:HOSTS@SECONDS[+SECONDS][:MEMBER=VALUE]..., or a fault in JSON. Lists have commas, and
// it lasts one second by default. Without @SECONDS it strikes at `now_ms`, if that is given.
// Errors: faults::InputError naming `option`.
void add_fault(const runs::System& system, traces::Trace& trace, const std::string& text,
               const std::string& option, std::optional<std::int64_t> now_ms = std::nullopt);

}  // namespace commands
