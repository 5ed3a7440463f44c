#include "traces/lottery/prove/orders.h"

#include <unistd.h>

#include <boost/mp11.hpp>

#include "properties/engine/processes/machine.h"
#include "properties/lottery/purchases/model.h"
#include "properties/model/graph.h"
#include "system/lottery/protocol/messages.h"
#include "system/text/text.h"
#include "traces/exhaustive/expanders.h"
#include "traces/lottery/prove/paths.h"
#include "traces/terminal/words.h"

namespace cli {
namespace {

using purchases::Purchases;

// `kinds`: of the events that the search has had.
runs::Scope scope_of_orders(const purchases::Bounds& bounds, const std::set<std::string>& kinds) {
  runs::Scope scope{
      {"In every state: S1 and S2 (no overselling), S3 (no double charge), S4 (money against "
       "tickets), S7 (a repeated request changes nothing) and S11 (no sale after the close).",
       "From every state, also after a crash of all workers: everything can end, with the right "
       "sums (L1, L2)."},
      {"The ledger's rules on SQLite. They read their caches from the rows after each change."},
      {"Buyers, staff, and the bank or provider. A message arrives at any later time, any number "
       "of times or never, so workers may crash, pause and go on at any step. The deadline of a "
       "hold, lease or payment may pass at any step, for one purchase at a time.",
       "The closing time may pass before any request to hold or pay, also while the draw is still "
       "open."},
      {"The replicas agree on one log.", "No two states share a hash of 64 bits."},
      {"the archive", "restores", "fees", "purchases of several tickets",
       "a second purchase of a buyer", "refunds that bypass the lottery"}};
  scope.modelled.push_back(fmt::format(
      "A state counts the hand-outs of a call up to {}. Each rule was also run with 1, 2, 3 and a "
      "million more, and gave the same rows.",
      1 + bounds.more_sends));
  scope.assumed.emplace_back(
      "No rule depends on the index of an entry, on the number of an idempotency row, or on when a "
      "lease ends beyond whether it has. No decision of a worker tells larger counts of hand-outs "
      "apart.");
  if (bounds.path == purchases::kBank) {
    scope.real.emplace_back("The worker's decisions.");
    scope.assumed.emplace_back(
        "The bank executes no call after its deadline, and keeps keys as long as agreed. The rows "
        "of a settlement file enter the log in their order.");
    scope.left_out.emplace_back("the bank's errors for a wrong route or body");
  } else {
    scope.real.emplace_back("The cashier's decisions, and the client for Stripe.");
    scope.modelled.emplace_back(
        "For one payment the provider makes up to two objects, and stores up to two errors.");
    scope.assumed.emplace_back(
        "The provider keeps keys as long as agreed, and forgets none while a request with it is "
        "under "
        "way. No request is under way for half of that time. Its effect shows once it has an "
        "answer.");
    scope.left_out.insert(
        scope.left_out.end(),
        {"a provider that has lost its objects",
         "the provider's errors for wrong parameters, or for a key with other ones"});
  }
  if (bounds.has(purchases::kPayouts)) {
    scope.checked.emplace_back("With payouts: S31 (each is paid once) and S6 (no overdraft).");
  }
  if (bounds.has(purchases::kPayouts) && bounds.path != purchases::kBank) {
    scope.assumed.emplace_back(
        "Staff return a payout in doubt if, and only if, the provider lacks it.");
  }
  for (const std::string_view extra : purchases::kExtras) {
    if (!bounds.has(extra)) {
      scope.left_out.push_back("--also " + std::string(extra));
    }
  }
  if (!kinds.empty()) {
    std::ranges::move(events_left_out(kinds), std::back_inserter(scope.left_out));
  }
  return scope;
}

std::unique_ptr<Purchases> merged_model(const purchases::Bounds& bounds,
                                        const search::Proving& how) {
  constexpr std::uint64_t kLooksEvery = 64;
  const search::Progress progress = how.begin_progress();
  std::uint64_t done = 0;
  const auto go_on = [&] {
    if (++done % kLooksEvery != 0) {
      return true;
    }
    progress(0, 1, fmt::format("one buyer alone, {} states", done));
    search::Proof ignored;
    return !how.stops(ignored) && exhaustive::resident_bytes(getpid()) <= how.memory_bytes;
  };
  return std::make_unique<Purchases>(bounds, purchases::Reductions(), go_on);
}

void refuse_if_too_large(const Purchases& model, const purchases::Bounds& bounds,
                         const search::Proving& how) {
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
exhaustive::Result search_within_limits(Purchases& model, const search::Proving& how,
                                        search::Proof& proof) {
  const search::Progress progress = how.begin_progress();
  const auto go_on = [&](const exhaustive::Counts& counts) {
    const auto all = std::max(counts.states, static_cast<std::uint64_t>(model.states_least()));
    progress(counts.checked, all, fmt::format("depth {}, {} states", counts.depth, counts.states));
    return counts.memory_bytes <= how.memory_bytes && !how.stops(proof);
  };
  exhaustive::Result result = exhaustive::search(model, {how.jobs, go_on});
  if (!result.is_complete && !result.failure) {
    proof.code = proof.code == input::kHolds ? input::kInconclusive : proof.code;
    proof.message =
        fmt::format("{}; nothing fails within {} steps",
                    proof.message.empty() ? "it needs more memory (--memory)" : proof.message,
                    result.counts.depth);
  }
  return result;
}

search::Proof prove_orders(std::unique_ptr<Purchases> model, const purchases::Bounds& bounds,
                           const runs::System& system, const search::Proving& how) {
  search::Proof proof{"every order of events", to_string(bounds), to_json(bounds),
                      scope_of_orders(bounds, {})};
  if (how.stops(proof)) {
    return proof;
  }
  const std::int64_t started_us = terminal::monotonic_us();
  model = model ? std::move(model) : merged_model(bounds, how);
  exhaustive::Result result = search_within_limits(*model, how, proof);
  if (result.failure && result.failure->property == purchases::kCapMatters) {
    purchases::Bounds wider = bounds;
    if (++wider.more_sends <= purchases::kMoreSendsMax) {
      model.reset();
      return prove_orders(nullptr, wider, system, how);
    }
    proof.code = input::kInconclusive;
    proof.message = result.failure->message;
    proof.scope.modelled.clear();
    return proof;
  }
  proof.scope = scope_of_orders(bounds, {model->notes.all().begin(), model->notes.all().end()});
  if (result.failure) {  // perhaps only with the messages of two histories
    model = std::make_unique<Purchases>(bounds, purchases::Reductions{.merged = false}, nullptr);
    exhaustive::Result again = exhaustive::follow(*model, names_in(result.path));
    again.counts = result.counts;
    result = again.failure ? std::move(again) : search_within_limits(*model, how, proof);
  }
  const exhaustive::Counts& counts = result.counts;
  proof.counts = {
      {"states", counts.states}, {"transitions", counts.transitions}, {"depth", counts.depth}};
  proof.wall_s = traces::seconds(terminal::monotonic_us() - started_us);
  proof.memory_bytes = counts.memory_bytes;
  if (result.failure) {
    proof.counts.back() = {"steps", result.path.size()};
    proof.code = exit_code(*result.failure);
    proof.property = result.failure->property;
    proof.message = result.failure->message;
    proof.file = save_path(bounds, result, how.findings);
    proof.explanation = path_explanation(*model, bounds, result) + "Replay         " +
                        commands::quoted(system.about.program) + " replay " +
                        commands::quoted(proof.file) + "\n";
  }
  return proof;
}

}  // namespace

// The small ones first, because they find a bug sooner and tell it better.
std::vector<purchases::Bounds> default_bounds() {
  using namespace purchases;  // NOLINT(google-build-using-namespace)
  std::vector<Bounds> all;
  const auto add = [&](Bounds bounds) {
    for (const std::string_view path : kPaths) {
      bounds.path = path;
      if (objection_to(bounds).empty()) {
        all.push_back(bounds);
      }
    }
  };
  add({1, 1, lottery::kMaxPayAttempts});
  for (const std::string_view extra : kExtras) {
    add({extra == kNumbers ? 2 : 1, 1, 1, "", {std::string(extra)}});
  }
  add({2, 1, 2});
  add({2, 2, 2});
  return all;
}

search::ProofPlan quick_proofs(const runs::System& system, const search::Proving& how) {
  using namespace purchases;  // NOLINT(google-build-using-namespace)
  const auto one_buyer = [](std::string_view path, std::int64_t keys,
                            std::set<std::string, std::less<>> also) {
    return Bounds{1, 1, keys, std::string(path), std::move(also)};
  };
  const std::array all{one_buyer(kBank, lottery::kMaxPayAttempts, {}),
                       one_buyer(kBank, 1, {std::string(kForgetfulBank)}),
                       one_buyer(kBank, 1, {std::string(kPayouts)}),
                       one_buyer(kProvider, 1, {std::string(kStaffRefunds)}),
                       one_buyer(kProvider, 1, {std::string(kFailedRefunds)}),
                       one_buyer(kProvider, 2, {}),
                       one_buyer(kProvider, 1, {std::string(kPayouts)})};
  search::ProofPlan plan;
  for (std::size_t i = how.shard.index; i < all.size(); i += how.shard.count) {
    plan.interleavings.push_back(search_of_orders(all.at(i), system, how, false));
  }
  return plan;
}

std::vector<std::string> events_left_out(const std::set<std::string>& kinds) {
  std::vector<std::string> types;
  boost::mp11::mp_for_each<lottery::CommandVariant>([&](const auto& command) {
    const std::string type(command.kType);
    if (std::ranges::none_of(kinds, [&](const std::string& kind) {
          return kind.substr(0, kind.find(' ')) == type;
        })) {
      types.push_back(type);
    }
  });
  // Of payments that are not the lottery's, or that a restore has lost.
  types.insert(types.end(),
               {"record_movement other", "record_stray charge", "record_stray payout"});
  return types;
}

std::function<search::Proof()> search_of_orders(const purchases::Bounds& bounds,
                                                const runs::System& system,
                                                const search::Proving& how, bool checks_size) {
  const auto model = std::make_shared<std::unique_ptr<Purchases>>();
  if (checks_size) {
    *model = merged_model(bounds, how);
    refuse_if_too_large(**model, bounds, how);
  }
  return [model, bounds, &system, &how] {
    return prove_orders(std::move(*model), bounds, system, how);
  };
}

}  // namespace cli
