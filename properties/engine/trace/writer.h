// Writes a trace: as JSON, as the text of a file, and as a file.
#pragma once

#include <string>
#include <vector>

#include "system/input/options.h"
#include "system/text/json_text.h"
#include "properties/engine/trace/trace.h"

namespace traces {

Json to_json(const Verdict& verdict);
Json to_json(const Trace& trace);

// The text of a file. Each element of a list has a line of its own, so that two traces can be
// compared line by line. Invalid UTF-8 is replaced.
std::string to_text(const Trace& trace);

// Keeps at most kCheckpointsMax checkpoints, evenly spaced, and always the last one.
std::vector<Checkpoint> thinned(const std::vector<Checkpoint>& checkpoints);

using input::check_can_save;
using input::save_text;
// Saves the text of a trace with save_text(). Errors: also InputError for one that is too large to
// be read again.
void save(const Trace& trace, const std::string& path, bool replace, const std::string& option);

}  // namespace traces
