// What commands do about a failure: they keep its trace, make it small, and say briefly why it
// fails. All functions return a text that ends with a line break, or the JSON of `explain`. It is
// empty if there is nothing to explain.
#pragma once

#include "traces/commands/shrink.h"

namespace commands {

// Of the trace as it is. Faults are named only if runs show that each of them is needed.
std::string explained(const runs::System& system, const std::string& file, bool json = false);
// Both from one explanation: its JSON, with the members `text` and `violated` (all properties).
// Only `text`: the trace could not be run.
faults::Json explained_with_text(const runs::System& system, const std::string& file);
// `file`: where the trace is saved; empty: nowhere.
std::string explained(const runs::System& system, const traces::Trace& trace,
                      const std::string& file);

// Writes the traces of one failure to files such as FOLDER/quick/S3-seed-17.json, in place of older
// ones. They share the budget, and the smallest result is explained; one with known causes first.
std::string keep_and_explain(const runs::System& system, const std::vector<std::string>& texts,
                             const std::string& folder, Search search, bool json = false);

// Writes the trace to its file below the folder, and returns that. If it cannot, it prints why
// and returns nothing, because the exit code must still be that of the failure.
std::string keep_trace(const runs::System& system, const traces::Trace& trace,
                       const std::string& folder);

}  // namespace commands
