// A lasting state, such as an outage of the bank, holds for much of a scene. Some code runs only in
// such a state, and a single fault does not bring it about. lasting_states.cc has the table.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "properties/lottery/universe/scenario.h"

namespace properties {

// In it, the bank or provider tells nothing unasked.
inline constexpr std::string_view kSilentState = "silent";

std::vector<std::string_view> lasting_state_names();

// Puts any scenario into that state. A state of limited length begins with the path of a scene, and
// otherwise at second 0. REQUIRES: the name is one of lasting_state_names().
void enter_lasting_state(std::string_view name, Scenario& scenario);

// The scene in each state, with names such as "refund_outage". Empty: it is no scene, is in a state
// already, has random faults, or has a ledger that never starts.
std::vector<Scenario> in_lasting_states(const Scenario& scene);

// The shipped scene in the state that this name says. Null: there is none.
std::optional<Scenario> shipped_scene_in_state(const std::string& name);

}  // namespace properties
