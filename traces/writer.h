// Writes a trace: as JSON, as the text of a file, and as a file.
#pragma once

#include <string>
#include <vector>

#include "traces/trace.h"

namespace traces {

Json to_json(const Verdict& verdict);
Json to_json(const Trace& trace);

// The text of a file. Each element of a list has a line of its own, so that two traces can be
// compared line by line. Invalid UTF-8 is replaced.
std::string to_text(const Trace& trace);

// Keeps at most kCheckpointsMax checkpoints, evenly spaced, and always the last one.
std::vector<Checkpoint> thinned(const std::vector<Checkpoint>& checkpoints);

// Replaces invalid UTF-8, as to_text() does. So the text is equal to what a reader of the file
// gets.
std::string legible(const std::string& text);

// Call this before a run, so that the run is not lost when its file cannot be saved. Messages name
// `option`. Errors: faults::InputError if the file exists and `replace` is false, if `path` is a
// folder, or if its folder does not exist.
void check_can_save(const std::string& path, bool replace, const std::string& option);

// Saves a text under a temporary name and then renames the file, so that a kill leaves no half file
// at `path`, unless that is a link or a pipe. Errors: faults::InputError, which names `option`;
// then no temporary file is left.
void save_text(const std::string& text, const std::string& path, bool replace,
               const std::string& option);
// Saves the text of a trace in the same way.
void save(const Trace& trace, const std::string& path, bool replace, const std::string& option);

}  // namespace traces
