// The side of Replays (replays.h) that lives in the process of a run.
//
// An order is a JSON object with one of the members "fork", "go", "change", "ask", "measure" and
// "finish". But for "fork", which hands over the channel of the copy, each gets a reply: a line of
// JSON with the position and the processor time, and then a text.
#pragma once

#include "properties/engine/processes/channel.h"
#include "properties/engine/processes/replays.h"

namespace traces {

// Makes the run, and obeys the orders. It is paused at first. Returns when the run has finished.
void serve_paused_run(const Replays::Options& options, Channel channel);

}  // namespace traces
