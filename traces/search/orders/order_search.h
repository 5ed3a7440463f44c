// Proposes a run for each order of one group of requests that exhaustive::Interleavings asks for.
#pragma once

#include <deque>

#include "traces/search/search.h"

namespace search {

struct OrderRun {
  exhaustive::Schedule schedule;
  orders::Record record = {};
  traces::BlindSpots blind_spots = {};
  std::optional<traces::Trace> failing = {};  // its recipe, if it does not hold, dies or hangs
};

// The recipe with this order, and with time for its members to gather.
traces::Trace with_order(traces::Trace recipe, const orders::Order& order);

class OrderSearch final : public Search {
 public:
  struct Options {
    traces::Trace recipe;
    orders::Order order;  // without turns
    orders::Steering steering;
    exhaustive::Interleavings::Options interleavings = {};
  };

  // `take` gets each run, and ends the search by returning false.
  OrderSearch(Options options, std::function<bool(OrderRun&)> take)
      : options_(std::move(options)), take_(std::move(take)), orders_(options_.interleavings) {}

  std::optional<runs::Recipe> next() override;
  bool learn(const runs::Run& run) override;

  std::uint64_t done() const { return done_; }
  std::uint64_t known() const { return done_ + started_.size() + orders_.waiting(); }
  // A run was killed from outside twice, which says nothing about its order.
  bool has_lost_a_run() const { return has_lost_a_run_; }

 private:
  const Options options_;
  const std::function<bool(OrderRun&)> take_;
  exhaustive::Interleavings orders_;
  std::deque<exhaustive::Schedule> started_;  // whose results have not come
  std::uint64_t done_ = 0;
  bool has_lost_a_run_ = false;
};

}  // namespace search
