// The order in which a guest finds the names in a folder.
#pragma once

#include <string>
#include <vector>

namespace simnet {
class Host;
}

namespace guests {

// As on ext4, by a hash whose key each disk has drawn: a name keeps its place among the others,
// also after a restart.
void shuffle_names(simnet::Host& host, std::vector<std::string>& names);

}  // namespace guests
