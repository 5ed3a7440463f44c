// The blind spots that the machines and calls of a finished run show.
#pragma once

#include <vector>

#include "properties/engine/trace/blind_spot.h"
#include "simnet/calls/call.h"
#include "traces/compose/replica.h"
#include "traces/trial/run.h"

namespace compose {

// Leaves out the calls of final services and those before `from`, because no fault strikes them.
traces::BlindSpots undecoded_connections(const Replicas& replicas,
                                         const std::vector<calls::Call>& calls, simnet::Time from);

traces::BlindSpots spared_files(const Replicas& replicas, const trial::Run& run);

}  // namespace compose
