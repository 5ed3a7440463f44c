// Explains a violation about money or tickets from the wrong record backwards: the rows of the
// ledger and of the bank, the commands that have written them, and the bank's answers on which
// those rest. docs/lottery/explanations.md has the method.
#pragma once

#include <optional>

#include "traces/causes/explanation.h"
#include "traces/lottery/trail/notes.h"

namespace trail {

// Null: the violation is of another kind, or no command concerns it.
std::optional<commands::Trail> trail_to(const story::Story& story, const Notes& notes,
                                        const story::Violation& violation);

}  // namespace trail
