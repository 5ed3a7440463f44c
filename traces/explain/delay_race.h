// The race that the delays of a run have brought about, for its explanation.
#pragma once

#include "properties/engine/observed/race.h"
#include "properties/engine/search/aimed/watch.h"

namespace trial {

// The request whose call was delayed, beside those that have got in its way. Without columns if
// there were none.
story::Race race_of_delays(aim::Watch& watch, simnet::World& world,
                           const traces::Redactor& redactor);

}  // namespace trial
