#include "traces/commands/prove/disturbed.h"

#include <algorithm>
#include <stdexcept>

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

constexpr char kIdle = '-';

// The work of a run. Its text begins with kIdle if no fault after the first `known` has struck.
std::function<std::string()> run_noting_strikes(const System& system, const traces::Trace& recipe,
                                                std::size_t known, traces::RunHow how) {
  const auto has_struck = std::make_shared<bool>(false);
  how.between = [has_struck, known, inner = how.between](const traces::LiveRun& run,
                                                         simnet::Time next) {
    if (inner) {
      inner(run, next);
    }
    if (next == simnet::Time::max()) {
      const std::vector<faults::Fault>& all = run.nemesis.plan().faults;
      const std::vector<faults::Fault> idle = run.nemesis.idle();
      *has_struck = std::any_of(
          all.begin() + static_cast<std::ptrdiff_t>(known), all.end(),
          [&](const faults::Fault& fault) { return std::ranges::count(idle, fault) == 0; });
    }
  };
  return [has_struck, work = system.run_of(recipe, how)] {
    const std::string trace = work();
    return (*has_struck ? ' ' : kIdle) + trace;
  };
}

}  // namespace

traces::Trace prolonged(traces::Trace recipe, std::int64_t more_s) {
  faults::Json& duration_s = recipe.scenario.at("duration_s");
  duration_s = std::min(duration_s.get<std::int64_t>() + more_s, faults::kDay_ms / 1000);
  return recipe;
}

traces::Trace disturbed(traces::Trace recipe, const Disturbance& by) {
  recipe = prolonged(std::move(recipe), by.more_s);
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
  traces::Trace with_all = prolonged(recipe, all.empty() ? 0 : all.front()->more_s);
  for (const Disturbance* const each : all) {
    if (each->fault) {
      with_all.plan.faults.push_back(*each->fault);
    }
  }
  const std::size_t known = recipe.plan.faults.size();
  const auto run_all = [&](const traces::RunHow& own) {
    return run_noting_strikes(system, with_all, known, own);
  };
  traces::Replays replays(
      {.run = run_all, .how = how, .forks = true, .limit_s = limit_s, .answer = withdraw_range});
  bool forks = system.may_fork;
  std::size_t place = known;
  for (std::size_t i = 0; i < all.size(); ++i) {
    std::optional<std::string> text;
    if (const std::optional<faults::Fault>& fault = all[i]->fault; forks && fault) {
      const simnet::Time begins{std::chrono::milliseconds(fault->at_ms)};
      if (replays.go({.before = begins}, true)) {
        text = replays.finish(faults::Json::array({place + 1, with_all.plan.faults.size()}));
      }
      forks = text && replays.ask(faults::Json::array({place, place + 1}));
      if (forks) {
        replays.release();
      }
      ++place;
    }
    if (!text) {
      text =
          traces::Apart(run_noting_strikes(system, disturbed(recipe, *all[i]), known, how), limit_s)
              .wait();
    }
    if (!text || system.parse(text->substr(1)).verdict.outcome != traces::Outcome::holds) {
      return i;
    }
    if (all[i]->fault && text->front() == kIdle) {
      throw std::runtime_error("two runs differ, for this never came to pass: " + all[i]->words);
    }
  }
  return std::nullopt;
}

}  // namespace commands
