#include "traces/commands/prove/disturbed.h"

#include "faults/nemesis.h"
#include "traces/replays.h"

namespace commands {
namespace {

// A pair [first, end) of places in the plan.
std::string withdraw_range(const traces::LiveRun& run, const faults::Json& range) {
  for (std::size_t fault = range.at(0); fault < range.at(1); ++fault) {
    run.nemesis.withdraw(fault);
  }
  return {};
}

}  // namespace

traces::Trace disturbed(traces::Trace recipe, const Disturbance& by) {
  if (by.fault) {
    faults::insert(recipe.plan, *by.fault);
  } else {
    recipe.workload = *by.workload;
  }
  return recipe;
}

// Where runs can be forked, one run has all the faults in its plan. Just before each, a copy
// withdraws all later ones and goes on to its end, and the run itself withdraws this one.
std::optional<std::size_t> first_to_fail(const System& system, const traces::Trace& recipe,
                                         std::span<const Disturbance* const> all,
                                         unsigned limit_s) {
  const traces::RunHow how{.stop_when_unsafe = true, .heeds_interrupts = false};
  traces::Trace with_all = recipe;
  for (const Disturbance* const each : all) {
    if (each->fault) {
      with_all.plan.faults.push_back(*each->fault);
    }
  }
  traces::Replays replays({.run = std::bind_front(&System::run_of, &system, std::cref(with_all)),
                           .how = how,
                           .forks = true,
                           .limit_s = limit_s,
                           .answer = withdraw_range});
  bool forks = system.may_fork;
  std::size_t place = recipe.plan.faults.size();
  for (std::size_t i = 0; i < all.size(); ++i) {
    std::optional<std::string> text;
    if (const std::optional<faults::Fault>& fault = all[i]->fault; forks && fault) {
      const simnet::Time begins{std::chrono::milliseconds(fault->at_ms)};
      if (replays.go({.before = begins}, true)) {
        text = replays.finish(faults::Json::array({place + 1, with_all.plan.faults.size()}));
      }
      forks = text && replays.ask(faults::Json::array({place, place + 1}));
      ++place;
    }
    if (!text) {
      text = traces::Apart(system.run_of(disturbed(recipe, *all[i]), how), limit_s).wait();
    }
    if (!text || system.parse(*text).verdict.outcome != traces::Outcome::holds) {
      return i;
    }
  }
  return std::nullopt;
}

}  // namespace commands
