#include "properties/engine/search/orders/scope.h"

#include "system/text/json_text.h"
#include "system/text/text.h"

namespace search {
namespace {

// The statements of an ORM fill many lines.
std::string brief_operation(const std::string& operation) {
  constexpr std::size_t kLongest_bytes = 100;
  return traces::shortened(operation, kLongest_bytes);
}

}  // namespace

runs::Scope scope_of_orders(std::vector<std::string> checked, const OrderBounds& bounds) {
  runs::Scope scope{.checked = std::move(checked),
                    .real = {},
                    .modelled = {},
                    .assumed = {"As in each proof of orders: "
                                "docs/explanation/orders.md#what-the-result-rests-on"},
                    .left_out = {}};
  if (bounds.has_faults) {
    scope.modelled.emplace_back(
        "In each order, each kind of aimed fault strikes each call that writes, and of the others "
        "the first with each kind of answer. A run has one fault, and a duplicate counts as that.");
  } else {
    scope.left_out.emplace_back("faults within these orders (--only orders --faults 1 adds them)");
  }
  scope.checked.push_back(
      bounds.at_once == 2
          ? "Requests are interleaved in pairs."
          : fmt::format("Requests are interleaved in groups of {}.", bounds.at_once));
  scope.left_out.push_back(fmt::format("races of more than {} requests{}", bounds.at_once,
                                       bounds.at_once < orders::kMostMembers
                                           ? fmt::format(" (--at-once {})", bounds.at_once + 1)
                                           : ""));
  if (const std::optional<std::size_t>& most = bounds.most_preemptions) {
    scope.left_out.push_back(
        fmt::format("orders with more than {} preemption{}", *most, *most == 1 ? "" : "s"));
  }
  return scope;
}

void add_findings(runs::Scope& scope, const ScopeFindings& findings) {
  for (const std::string& operation : findings.with_stored_code) {
    scope.assumed.push_back("No other request runs inside the function or trigger of: " +
                            brief_operation(operation));
  }
  for (const std::string& operation : findings.conflicting) {
    scope.modelled.push_back(
        "The final states show a conflict that the database does not, so this call was reordered "
        "with all others: " +
        brief_operation(operation));
  }
  for (const orders::Lease& lease : findings.expiring) {
    scope.modelled.push_back(
        fmt::format("Once in each order, at any step, {:g} s pass. That outlasts the lease of: {}",
                    traces::seconds(findings.pause_ms * 1000), brief_operation(lease.operation)));
  }
  if (findings.has_deadlock) {
    scope.modelled.push_back(fmt::format(
        "Once in each order, at any step, {:g} s pass, so either request may lose their deadlock.",
        traces::seconds(findings.pause_ms * 1000)));
  }
  for (const orders::Lease& lease : findings.lasting) {
    scope.left_out.push_back(
        fmt::format("the end of a lease of {:.0f} s, which is beyond `longest_hold`: {}",
                    traces::seconds(lease.lasts_ms * 1000), brief_operation(lease.operation)));
  }
  if (findings.lacks_catalog) {
    scope.modelled.emplace_back(
        "A catalog could not be read, so each write was reordered with all statements.");
  }
  if (findings.has_joined_steps) {
    scope.assumed.emplace_back(
        "Between two steps on its own rows, a request uses no memory that another one changes.");
  }
  if (findings.has_parallel_calls) {
    scope.left_out.emplace_back(
        "other orders of the calls that one request has sent together, beyond one slow call next "
        "to a conflict");
  }
  if (findings.has_background_calls) {
    scope.left_out.emplace_back("other orders of the calls that background jobs made meanwhile");
  }
}

void name_alike_groups(Proof& proof, std::span<const orders::Group> alike) {
  constexpr std::size_t kMostNamed = 12;
  std::vector<std::string> named;
  for (const orders::Group& group : alike) {
    proof.bounds_json["stands_for"].push_back(group.numbers);
    if (named.size() < kMostNamed) {
      named.push_back(fmt::format("#{}", fmt::join(group.numbers, " | #")));
    }
  }
  if (alike.size() > named.size()) {
    named.push_back(fmt::format("and {} more", alike.size() - named.size()));
  }
  if (!named.empty() && proof.code == input::kHolds) {
    proof.message = fmt::format("it stands for pairs that are alike: {}", fmt::join(named, ", "));
  }
}

void name_requests(Proof& proof, const orders::Group& group, const Proving& how) {
  std::vector<std::string> names;
  for (std::size_t i = 0; i < group.names.size(); ++i) {
    names.push_back(fmt::format("#{} {}", group.numbers.at(i), group.names[i]));
  }
  const OrderBounds& bounds = how.orders;
  proof.bounds = fmt::format("{}; seed {}", fmt::join(names, " | "), how.seed);
  proof.bounds_json = {{"requests", group.names},
                       {"numbers", group.numbers},
                       {"seed", how.seed},
                       {"faults", bounds.has_faults && !group.repetition ? 1 : 0}};
  if (const std::optional<std::size_t>& most = bounds.most_preemptions) {
    proof.bounds += fmt::format(", at most {} preemption{}", *most, *most == 1 ? "" : "s");
    proof.bounds_json["preemptions"] = *most;
  }
}

}  // namespace search
