// What coroutines waited for, as lines of a report.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <vector>

#include "properties/lottery/universe/standstill.h"

namespace cli {

// One line for each place in the source where something on one of the `hosts` waits (empty: all
// hosts), at most `most`. Those who wait for another host come first.
std::string waits_text(const std::vector<properties::PendingWait>& waits,
                       const std::set<std::string>& hosts, std::size_t most);

}  // namespace cli
