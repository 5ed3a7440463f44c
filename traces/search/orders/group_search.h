// Searches the orders of one group of requests, and checks its own reduction.
#pragma once

#include "traces/search/orders/order_space.h"

namespace search {

Searched search_group(const OrderSpace& space, const orders::Group& group);

}  // namespace search
