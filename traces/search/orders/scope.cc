#include "traces/search/orders/scope.h"

#include "traces/text.h"

namespace search {

commands::Scope scope_of_orders(std::vector<std::string> checked,
                                const commands::OrderBounds& bounds) {
  using enum commands::Reduction;
  commands::Scope scope{
      .checked = std::move(checked),
      .real = {"The programs of all services, with their databases."},
      .modelled = {"The network, which delays calls. One step is atomic: a statement, a command or "
                   "script of Redis, a call to another service, or what a process does from one "
                   "lock of SQLite to the next."},
      .assumed =
          {"The requests that a line does not name run one at a time, as the seed sends them.",
           "A request that is silent for 1 s, or polls in vain for the third time, waits for "
           "another one."},
      .left_out = {"races inside one statement, or between the statements of one message",
                   "races through triggers, views, cascades and stored functions",
                   "races between requests that are not neighbours",
                   "the orders of accesses to memory, to files and to Unix sockets",
                   "other orders of the calls that one request sends together"}};
  if (bounds.reduction != none) {
    scope.assumed.emplace_back(
        "A statement touches only the tables that it names, and others see its changes when it "
        "commits. Calls that are not understood conflict with all others. Requests share no data "
        "in the memory of a server.");
  }
  if (bounds.reduction == rows) {
    scope.assumed.emplace_back(
        "Statements that name different values of one column touch different rows, and an UPDATE "
        "frees no unique value for another row. The one name in an INSERT without columns fills "
        "the column that its transaction has "
        "looked it up in. --reduction tables assumes none of that.");
  }
  if (bounds.has_faults) {
    scope.modelled.emplace_back(
        "In each order, each kind of aimed fault strikes each call that writes, and of the others "
        "the first with each kind of answer. A run has one fault.");
  } else {
    scope.left_out.emplace_back("faults (--faults 1 adds them)");
  }
  return scope;
}

void name_requests(commands::Proof& proof, const std::vector<std::string>& names,
                   const commands::Proving& how) {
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
