#include "traces/lottery/prove/orders.h"

#include <boost/mp11.hpp>

#include "system/lottery/protocol/messages.h"
#include "traces/exhaustive/graph.h"
#include "traces/lottery/prove/paths.h"
#include "traces/lottery/purchases/model.h"
#include "traces/terminal/progress.h"
#include "traces/text.h"

namespace cli {
namespace {

using purchases::Purchases;

commands::Scope scope_of_orders(const std::set<std::string>& kinds) {
  return {
      {"In every state: S1 and S2 (no overselling), S3 (no double charge), S4 (money against "
       "tickets), S31 and S6 (payouts), S7 (a repeated request changes nothing) and S11 (no sale "
       "after the close). From every state, also after a crash of all workers: each purchase and "
       "payout can end with the right sums (L1, L2)."},
      {"The ledger's rules on SQLite, the decisions of the worker and the cashier, and the client "
       "for Stripe."},
      {"Buyers, staff, the bank and the provider. A message arrives at any later time, any number "
       "of times or never, so workers may crash, pause and go on at any step. Each deadline may "
       "pass "
       "at any step, for one purchase at a time."},
      {"The replicas agree on one log, which has the rows of a settlement file in their order.",
       "The bank executes no call after its deadline. Bank and provider keep idempotency keys as "
       "long as agreed. No request to the provider is under way for half of that time, and the "
       "keys "
       "of a refund last until it has ended.",
       "No two states share a hash of 64 bits."},
      {fmt::format("The commands {}.", fmt::join(commands_left_out(kinds), ", ")),
       "The archive, restores, fees, purchases of several tickets, a second purchase of a buyer, "
       "and "
       "refunds that somebody makes by hand."}};
}

std::unique_ptr<Purchases> merged_model(const purchases::Bounds& bounds,
                                        const commands::Proving& how) {
  commands::Proof ignored;
  return std::make_unique<Purchases>(bounds, purchases::Reductions(),
                                     [&] { return !how.stops(ignored); });
}

void refuse_if_too_large(const Purchases& model, const purchases::Bounds& bounds,
                         const commands::Proving& how) {
  if (model.memory_least_bytes() > static_cast<double>(how.memory_bytes) ||
      model.states_least() > static_cast<double>(exhaustive::Graph::kStatesMax)) {
    throw faults::InputError(fmt::format(
        "prove: expected bounds that fit into {} MB (--memory) and {} states, but there are at "
        "least {:.0f} states in {:.0f} MB for {}",
        how.memory_bytes / 1'000'000, exhaustive::Graph::kStatesMax, model.states_least(),
        model.memory_least_bytes() / 1e6, to_string(bounds)));
  }
}

// If it ends early, `proof` says why.
exhaustive::Result search_within_limits(Purchases& model, const commands::Proving& how,
                                        terminal::ProgressLine& line, commands::Proof& proof) {
  const auto go_on = [&](const exhaustive::Counts& counts) {
    const auto all = std::max(counts.states, static_cast<std::uint64_t>(model.states_least()));
    line.show(counts.checked, all, fmt::format("depth {}, {} states", counts.depth, counts.states));
    return counts.memory_bytes <= how.memory_bytes && !how.stops(proof);
  };
  exhaustive::Result result = exhaustive::search(model, {how.jobs, go_on});
  line.clear();
  if (!result.is_complete && !result.failure) {
    proof.code = proof.code == terminal::kHolds ? terminal::kInternalError : proof.code;
    proof.message = fmt::format(
        "{}; nothing fails within {} steps",
        proof.message.empty() ? "the memory (--memory) ended" : proof.message, result.counts.depth);
  }
  return result;
}

commands::Proof prove_orders(std::unique_ptr<Purchases> model, const purchases::Bounds& bounds,
                             const commands::System& system, const commands::Proving& how,
                             std::set<std::string>& kinds) {
  commands::Proof proof{"every order of events", to_string(bounds), to_json(bounds),
                        scope_of_orders(kinds)};
  if (how.stops(proof)) {
    return proof;
  }
  terminal::ProgressLine line(how.is_quiet);
  model = model ? std::move(model) : merged_model(bounds, how);
  exhaustive::Result result = search_within_limits(*model, how, line, proof);
  if (result.failure) {  // perhaps only with the messages of two histories
    model = std::make_unique<Purchases>(bounds, purchases::Reductions{.merged = false}, nullptr);
    exhaustive::Result again = exhaustive::follow(*model, names_in(result.path));
    again.counts = result.counts;
    result = again.failure ? std::move(again) : search_within_limits(*model, how, line, proof);
  }
  kinds.insert(model->notes.all().begin(), model->notes.all().end());
  proof.scope = scope_of_orders(kinds);
  const exhaustive::Counts& counts = result.counts;
  proof.counts = {
      {"states", counts.states}, {"transitions", counts.transitions}, {"depth", counts.depth}};
  proof.wall_s = line.elapsed_s();
  proof.memory_bytes = counts.memory_bytes;
  if (result.failure) {
    proof.counts.back() = {"steps", result.path.size()};
    proof.code = exit_code(*result.failure);
    proof.property = result.failure->property;
    proof.message = result.failure->message;
    proof.file = save_path(bounds, result, how.findings);
    proof.explanation = path_explanation(*model, bounds, result) + "Replay         " +
                        commands::quoted(system.program) + " replay " +
                        commands::quoted(proof.file) + "\n";
  }
  return proof;
}

}  // namespace

std::vector<std::string> commands_left_out(const std::set<std::string>& kinds) {
  std::vector<std::string> types;
  boost::mp11::mp_for_each<lottery::Command>([&](const auto& command) {
    const std::string type(command.kType);
    if (std::ranges::none_of(kinds, [&](const std::string& kind) {
          return kind.substr(0, kind.find(' ')) == type;
        })) {
      types.push_back(type);
    }
  });
  return types;
}

std::function<commands::Proof()> search_of_orders(const purchases::Bounds& bounds,
                                                  const commands::System& system,
                                                  const commands::Proving& how,
                                                  std::shared_ptr<std::set<std::string>> kinds,
                                                  bool checks_size) {
  const auto model = std::make_shared<std::unique_ptr<Purchases>>();
  if (checks_size) {
    *model = merged_model(bounds, how);
    refuse_if_too_large(**model, bounds, how);
  }
  return [model, bounds, &system, &how, kinds = std::move(kinds)] {
    return prove_orders(std::move(*model), bounds, system, how, *kinds);
  };
}

}  // namespace cli
