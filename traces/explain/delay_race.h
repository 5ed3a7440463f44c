// The race that the delays of a run have brought about, for its explanation.
#pragma once

#include "traces/search/aimed/watch.h"
#include "traces/story/race.h"

namespace trial {

// The request whose call was delayed, beside those that have got in its way. Without columns if
// there were none.
story::Race race_of_delays(aim::Watch& watch, simnet::World& world,
                           const traces::Redactor& redactor);

}  // namespace trial
