// A run as plain text: its calls between its events and faults, one line each and never wrapped.
#pragma once

#include "traces/commands/replay.h"
#include "traces/story/story.h"

namespace commands {

// What `shown` asks for. With Shown::json: JSON lines of the calls only.
// Errors: faults::InputError if it names a service that the run does not have.
std::string listing_of(const story::Story& story, const Shown& shown, story::Time_us until_us);

}  // namespace commands
