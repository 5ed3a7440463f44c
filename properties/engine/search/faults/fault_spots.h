// The blind spots that the faults of a run leave.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "faults/nemesis.h"
#include "faults/plan.h"
#include "properties/engine/trace/blind_spot.h"
#include "simnet/host.h"

namespace search {

enum class Faults : std::uint8_t { drawn, given };

// The faults that have not had their whole effect. A seed draws many timed ones that meet nothing,
// so those are left out.
traces::BlindSpots blind_spots_of(const faults::Plan& plan,
                                  const std::vector<faults::Outcome>& outcomes, Faults origin);

// The files that power losses of this host have spared. `cleaned` removes secrets from a path.
traces::BlindSpots spared_files_of(const simnet::Host& host, const std::string& service,
                                   const std::function<std::string(std::string_view)>& cleaned);

}  // namespace search
