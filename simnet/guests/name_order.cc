#include "simnet/guests/name_order.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "simnet/host.h"
#include "simnet/random.h"
#include "simnet/world.h"

namespace guests {

void shuffle_names(simnet::Host& host, std::vector<std::string>& names) {
  const simnet::StreamKey key(host.world().tape().draw_lasting(
      {simnet::Purpose("guest.name_order"), simnet::place_of(host.label(), 0), 0, 0}));
  std::ranges::sort(names, {}, [&](const std::string& name) {
    return std::pair(key.child(name).at(0), std::string_view(name));
  });
}

}  // namespace guests
