#include "traces/search/orders/scope.h"

#include "traces/text.h"

namespace search {

commands::Scope scope_of_orders(std::vector<std::string> checked,
                                const commands::OrderBounds& bounds) {
  commands::Scope scope{.checked = std::move(checked),
                        .real = {},
                        .modelled = {},
                        .assumed = {"As in each proof of orders: "
                                    "docs/explanation/orders.md#what-the-result-rests-on"},
                        .left_out = {}};
  if (bounds.has_faults) {
    scope.modelled.emplace_back(
        "In each order, each kind of aimed fault strikes each call that writes, and of the others "
        "the first with each kind of answer. A run has one fault.");
  } else {
    scope.left_out.emplace_back("faults (--faults 1 adds them)");
  }
  return scope;
}

void add_findings(commands::Scope& scope, const ScopeFindings& findings) {
  for (const std::string& operation : findings.with_stored_code) {
    scope.assumed.push_back("No other request runs inside the function or trigger of: " +
                            operation);
  }
  for (const std::string& operation : findings.conflicting) {
    scope.modelled.push_back(
        "The final states show a conflict that the database does not, so this call was reordered "
        "with all others: " +
        operation);
  }
  if (findings.has_background_calls) {
    scope.left_out.emplace_back("other orders of the calls that background jobs made meanwhile");
  }
}

void name_requests(commands::Proof& proof, const orders::Group& group,
                   const commands::Proving& how) {
  const std::vector<std::string>& names = group.names;
  const commands::OrderBounds& bounds = how.orders;
  proof.bounds = fmt::format("{}; seed {}", fmt::join(names, " | "), how.seed);
  proof.bounds_json = {
      {"requests", names}, {"seed", how.seed}, {"faults", bounds.has_faults ? 1 : 0}};
  if (const std::optional<std::size_t>& most = bounds.most_preemptions) {
    proof.bounds += fmt::format(", at most {} preemption{}", *most, *most == 1 ? "" : "s");
    proof.bounds_json["preemptions"] = *most;
  }
}

}  // namespace search
