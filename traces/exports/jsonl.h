// Writes a run as JSON lines for other programs: one line for each thing in a Story, in the order
// of time. docs/reference/file-formats.md documents the members.
#pragma once

#include <string>

#include "traces/story/story.h"

namespace exports {

std::string to_jsonl(const story::Story& story);

}  // namespace exports
