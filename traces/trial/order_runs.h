// Makes a run for each order that a search asks for, several at a time.
#pragma once

#include <functional>
#include <optional>

#include "traces/commands/prove/prover.h"
#include "traces/search/orders/record.h"
#include "traces/trial/trial.h"

namespace trial {

struct OrderRun {
  exhaustive::Schedule schedule;
  orders::Record record = {};
  std::optional<traces::Trace> failing = {};  // its recipe, if it does not hold, dies or hangs
};

// The recipe with this order, and with time for its members to gather.
traces::Trace with_order(traces::Trace recipe, const orders::Order& order);

class OrderRuns {
 public:
  // Ownership: the references outlive it.
  OrderRuns(const Trial& trial, const commands::System& system, const commands::Proving& how,
            traces::Trace recipe, orders::Steering steering)
      : trial_(trial),
        system_(system),
        how_(how),
        recipe_(std::move(recipe)),
        steering_(std::move(steering)) {}

  // Gives `take` each run, in an order that does not depend on the number of jobs, until it returns
  // false or all are made. False: it has been stopped, and `proof` says why.
  bool make(const orders::Order& order, const exhaustive::Interleavings::Options& options,
            commands::Proof& proof, const std::function<bool(OrderRun&)>& take) const;

  const traces::Trace& recipe() const { return recipe_; }

 private:
  traces::Trace recipe_for(orders::Order order, const exhaustive::Schedule& schedule) const;
  fuzz::Result run(const orders::Order& order, const exhaustive::Schedule& schedule) const;

  const Trial& trial_;
  const commands::System& system_;
  const commands::Proving& how_;
  const traces::Trace recipe_;
  const orders::Steering steering_;
};

}  // namespace trial
