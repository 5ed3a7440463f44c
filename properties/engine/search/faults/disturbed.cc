#include "properties/engine/search/faults/disturbed.h"

#include <algorithm>
#include <stdexcept>

#include "faults/nemesis.h"
#include "properties/engine/observed/seen.h"
#include "properties/engine/processes/replays.h"
#include "properties/engine/processes/workers.h"
#include "properties/engine/search/faults/fault_spots.h"
#include "system/text/json_text.h"

namespace search {
namespace {

// A pair [first, end) of places in the plan.
std::string withdraw_range(const traces::LiveRun& run, const faults::Json& range) {
  for (std::size_t fault = range.at(0); fault < range.at(1); ++fault) {
    run.nemesis.withdraw(fault);
  }
  return {};
}

// What has become of the faults after the first `known`, at the end of a run.
faults::Json notes_on(const traces::LiveRun& run, std::size_t known) {
  const std::vector<faults::Outcome> all = run.nemesis.outcomes();
  const std::span own = std::span(all).subspan(known);
  traces::BlindSpots spots = run.blind_spots ? run.blind_spots() : traces::BlindSpots();
  for (const auto& host : run.world.hosts()) {
    if (run.cleaned) {
      spots.merge(spared_files_of(*host, traces::service_of(host->name()), run.cleaned));
    }
  }
  return {{"outcome", own.empty() ? faults::Outcome::never_struck : std::ranges::max(own)},
          {"blind_spots", json_of(spots)}};
}

// The work of a run. Its text is a line with those notes, and the trace.
std::function<std::string()> run_noting_strikes(const runs::System& system,
                                                const traces::Trace& recipe, std::size_t known,
                                                traces::RunHow how) {
  const auto notes = std::make_shared<faults::Json>();
  how.between = [notes, known, inner = how.between](const traces::LiveRun& run, simnet::Time next) {
    if (inner) {
      inner(run, next);
    }
    if (next == simnet::Time::max()) {
      *notes = notes_on(run, known);
    }
  };
  return [notes, work = runs::run_of(system, recipe, how)] {
    const std::string trace = work();
    return traces::dumped(*notes) + "\n" + trace;
  };
}

void add_blind_spots(const Disturbance& by, const faults::Json& notes, traces::BlindSpots& spots) {
  if (notes.contains("blind_spots")) {
    traces::add(spots, traces::blind_spots_from(notes.at("blind_spots")));
  }
  if (!by.fault) {
    return;
  }
  const faults::Outcome outcome = notes.value("outcome", faults::Outcome::never_struck);
  if (outcome == faults::Outcome::never_struck) {
    throw std::runtime_error("two runs differ, for this never came to pass: " + by.words);
  }
  if (by.fault->at_call && outcome != faults::Outcome::took_effect) {
    traces::add(spots, {{.kind = aim::blind_spot_for(outcome),
                         .services = {traces::service_of(by.fault->at_call->callers.front())},
                         .subject = by.words}});
  }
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

std::optional<std::size_t> first_to_fail(const runs::System& system, const traces::Trace& recipe,
                                         std::span<const Disturbance* const> all,
                                         unsigned limit_s) {
  traces::BlindSpots unused;
  return first_to_fail(system, recipe, all, limit_s, unused);
}

// Where runs can be forked, one run has all the faults in its plan. Just before each, a copy
// withdraws all later ones and goes on to its end, and the run itself withdraws this one.
std::optional<std::size_t> first_to_fail(const runs::System& system, const traces::Trace& recipe,
                                         std::span<const Disturbance* const> all, unsigned limit_s,
                                         traces::BlindSpots& spots) {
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
  bool forks = system.about.forking != runs::Forking::nothing;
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
      text = runs::answer_to(
          {.work = run_noting_strikes(system, disturbed(recipe, *all[i]), known, how),
           .hang_after_us = std::int64_t{limit_s} * 1'000'000});
    }
    const std::size_t end = text ? text->find('\n') : 0;
    if (!text || system.parse(text->substr(end + 1)).verdict.outcome != traces::Outcome::holds) {
      return i;
    }
    add_blind_spots(*all[i], faults::Json::parse(text->substr(0, end)), spots);
  }
  return std::nullopt;
}

}  // namespace search
