// Turns the races that a run has shown (race_finder.h) into aims. They only delay messages, or send
// a request twice, so each order that they bring about can happen on a real network.
#pragma once

#include <vector>

#include "properties/engine/search/aimed/aims.h"

namespace aim {

std::vector<Aim> aims_at_races(const Seen& seen, const Targets& targets);

}  // namespace aim
