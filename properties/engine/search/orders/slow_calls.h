// A request may have calls under way on several connections. The search of orders keeps their
// order, but the request may handle a conflict differently if one of them is late. So where one of
// such calls conflicts with an earlier step of another request, each of them is the last in a
// further run.
#pragma once

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "properties/engine/observed/record.h"

namespace orders {

class SlowCalls {
 public:
  // `record`: of a complete run of `order`.
  void add(const Order& order, const Record& record);
  // Each has an Order::slow_turn.
  const std::vector<Order>& orders() const { return orders_; }

 private:
  std::vector<Order> orders_;
  // For the same parallel calls, one run stands for all: their operations, and the slow one.
  std::set<std::pair<std::vector<std::string>, std::size_t>> known_;
};

}  // namespace orders
