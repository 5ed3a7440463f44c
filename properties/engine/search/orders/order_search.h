// Proposes a run for each order of one group of requests that exhaustive::Interleavings asks for.
#pragma once

#include <deque>

#include "properties/engine/runs/system.h"
#include "properties/engine/search/search.h"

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
    std::size_t jobs = 1;                    // among which the waiting schedules are divided
    std::vector<orders::Order> listed = {};  // unless it is empty, only these are run
  };

  // `take` gets each run, and ends the search by returning false. Ownership: `system` outlives it.
  OrderSearch(const runs::System& system, Options options, std::function<bool(OrderRun&)> take)
      : system_(system),
        options_(std::move(options)),
        take_(std::move(take)),
        orders_(options_.interleavings) {}

  std::optional<runs::Recipe> next() override;
  bool learn(const runs::Run& run) override;

  std::uint64_t done() const { return done_; }
  std::uint64_t known() const {
    return options_.listed.empty() ? begun_ + orders_.waiting() : options_.listed.size();
  }
  // A run was killed from outside twice, which says nothing about its order.
  bool has_lost_a_run() const { return has_lost_a_run_; }

 private:
  runs::Replay replay_of(const exhaustive::Schedule& schedule) const;
  std::optional<runs::Recipe> next_listed();
  bool learn_of_one(const exhaustive::Schedule& schedule, const runs::Run& run);
  bool take(OrderRun made);

  const runs::System& system_;
  const Options options_;
  const std::function<bool(OrderRun&)> take_;
  exhaustive::Interleavings orders_;
  // By recipe, if its result has not come.
  std::deque<std::vector<exhaustive::Schedule>> started_;
  std::deque<exhaustive::Schedule> lost_;  // with their batch; each is run again by itself
  std::uint64_t begun_ = 0;
  std::uint64_t done_ = 0;
  bool has_lost_a_run_ = false;
};

}  // namespace search
