// What the requests of a run show to the search, whatever their order was.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "properties/engine/search/orders/groups.h"
#include "properties/engine/search/orders/requests.h"
#include "simnet/calls/footprints.h"

namespace orders {

// Why some orders of the members cannot be told apart; without members, of any named request.
std::set<std::string> gaps_in(const Requests& requests, simnet::World& world, calls::Live& live);

// The requests from which groups are made. Empty: the order of the run has members.
std::vector<SeenRequest> candidates_in(const Requests& requests, simnet::World& world,
                                       aim::Watch& watch, calls::Footprints& footprints);

}  // namespace orders
