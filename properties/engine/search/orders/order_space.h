// What the searches of one `prove --only orders` share.
#pragma once

#include <functional>
#include <set>
#include <string>

#include "properties/engine/runs/system.h"
#include "properties/engine/search/orders/order_search.h"
#include "properties/engine/search/searched.h"

namespace search {

struct OrderSpace {
  const runs::System& system;
  const Proving& how;
  traces::Trace recipe;
  orders::Steering steering;
  orders::Order order;  // without members
  Proof blank;          // with the title and the scope

  const aim::Targets& targets() const { return system.about.aiming->scenes.front(); }
  // Gives `take` each run, until it returns false or all are made. False: the search has been
  // stopped, and `proof` says why.
  bool make_runs(const orders::Order& of_group, const exhaustive::Interleavings::Options& options,
                 Proof& proof, const std::function<bool(OrderRun&)>& take) const;
  // The same for these orders, which take their own turns.
  bool make_runs(const std::vector<orders::Order>& listed, Proof& proof,
                 const std::function<bool(OrderRun&)>& take) const;
  // Makes this run of an order again. Empty if it dies.
  orders::Record record_of(traces::Trace with_turns) const;
  Counterexample counterexample(traces::Trace failing, std::string when, const Proof& proof) const;
};

void mark_incomplete(Proof& proof, const std::set<std::string>& reasons);

}  // namespace search
