// Searches the orders of one group of requests, and checks its own reduction.
#pragma once

#include "properties/engine/search/orders/order_space.h"

namespace search {

enum class Depth : std::uint8_t {
  one_preemption,  // only a counterexample means something
  complete,
};

Searched search_group(const OrderSpace& space, const orders::Group& group, Depth depth);

}  // namespace search
