// The words that say what a search of orders has shown. They name only what applies to the project;
// docs/explanation/orders.md has what every such search rests on.
#pragma once

#include <set>
#include <span>

#include "properties/engine/observed/record.h"
#include "properties/engine/runs/system.h"
#include "properties/engine/search/proving.h"

namespace search {

runs::Scope scope_of_orders(std::vector<std::string> checked, const OrderBounds& bounds);

// What the runs of a group have shown about its scope. The sets have operations.
struct ScopeFindings {
  std::set<std::string> with_stored_code;
  std::set<std::string> conflicting;    // as in orders::Steering
  std::vector<orders::Lease> expiring;  // in the step of `pause_ms`
  std::vector<orders::Lease> lasting;   // for longer than a request may be delayed
  std::int64_t pause_ms = 0;
  bool has_deadlock = false;
  bool has_joined_steps = false;  // in the check of the reduction
  bool has_parallel_calls = false;
  bool has_background_calls = false;
  bool lacks_catalog = false;
};
void add_findings(runs::Scope& scope, const ScopeFindings& findings);

// Says that the search stands for these groups too.
void name_alike_groups(Proof& proof, std::span<const orders::Group> alike);

// Sets the bounds of the proof.
void name_requests(Proof& proof, const orders::Group& group, const Proving& how);

}  // namespace search
