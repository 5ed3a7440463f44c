// How a Player judges its run, and what it returns.
#include <algorithm>
#include <utility>

#include "simnet/guests/program.h"
#include "traces/commands/fault_spots.h"
#include "traces/explain/delay_race.h"
#include "traces/fuzz/finding.h"
#include "traces/fuzz/quota_names.h"
#include "traces/fuzz/signature.h"
#include "traces/trial/fault_plan.h"
#include "traces/trial/player.h"
#include "traces/trial/recipe.h"
#include "traces/writer.h"

namespace trial {
namespace {

constexpr const char* kAbort = "abort";

}  // namespace

// Each further start of such a guest would take as long again.
bool Player::is_stuck() {
  return std::ranges::any_of(world_.aborts(), [this](const simnet::Abort& death) {
    return death.is_unsupported ||
           (guests::never_waits(death.what) && !nemesis_->excuses_stop(death.host, death.at));
  });
}

// The first guest that has needed what is not simulated. Null: none.
const simnet::Abort* Player::unsupported() {
  const auto found = std::ranges::find_if(world_.aborts(), &simnet::Abort::is_unsupported);
  return found == world_.aborts().end() ? nullptr : &*found;
}

// Runs with the same crash may have met other gaps. Where a thread was stopped that never waits
// differs from run to run.
Violation Player::violation_of(const simnet::Abort& death) const {
  const std::string what = death.host + " ended by itself: " + words_for(death);
  const std::string gaps = run_.gaps_of(death.host, death.at - Run::kRecent, death.at);
  std::string signature = gaps.empty() ? "" : fuzz::shape_of(what);
  if (trial_->source) {
    signature =
        fuzz::signature_of(guests::never_waits(death.what) ? death.host + " never waits" : what);
  }
  return {death.at, kAbort, what + gaps, {}, signature};
}

// It may quote what the guest has printed.
std::string Player::words_for(const simnet::Abort& death) const {
  return trial_->source ? run_.cleaned(death.what) : death.what;
}

// What the scene has reported, and processes that ended by themselves without a fault of their
// disk. What happens after a guest has met a limit of the simulation does not count.
std::vector<Violation> Player::violations() {
  std::vector<Violation> all = run_.violations();
  for (const auto* deaths : {&world_.aborts(), &world_.fail_stops()}) {
    for (const simnet::Abort& death : *deaths) {
      if (!nemesis_->excuses_stop(death.host, death.at)) {
        all.push_back(violation_of(death));
      }
    }
  }
  if (const simnet::Abort* const limit = unsupported()) {
    std::erase_if(all, [&](const Violation& each) { return each.at >= limit->at; });
  }
  return all;
}

traces::Verdict Player::verdict(bool whole) {
  traces::Verdict verdict;
  verdict.whole = whole;
  verdict.digest = world_.digest().value();
  verdict.at_us = traces::microseconds(world_.now());
  for (const simnet::Abort& abort : world_.aborts()) {
    if (verdict.aborts.size() < traces::kAbortsMax) {
      verdict.aborts.push_back({traces::microseconds(abort.at), abort.host, words_for(abort)});
    }
  }
  const std::vector<Violation> found = violations();
  if (const simnet::Abort* const limit = unsupported(); found.empty() && limit != nullptr) {
    verdict.outcome = traces::Outcome::unsupported;
    verdict.message = limit->host + " cannot go on: " + words_for(*limit);
    verdict.at_us = traces::microseconds(limit->at);
    return verdict;
  }
  if (found.empty()) {
    verdict.outcome = whole ? traces::Outcome::holds : traces::Outcome::interrupted;
    return verdict;
  }
  const Violation& first = *std::ranges::min_element(found, {}, &Violation::at);
  const bool aborted = first.property == kAbort;
  verdict.outcome = aborted ? traces::Outcome::aborted : traces::Outcome::safety_violated;
  verdict.property = aborted ? "" : first.property;
  verdict.message = first.what;
  verdict.signature = first.signature;
  verdict.at_us = traces::microseconds(first.at);
  return verdict;
}

Played Player::result(bool whole) {
  Played played;
  for (const Violation& violation : run_.violations()) {
    if (unsupported() == nullptr || violation.at < unsupported()->at) {
      played.violated.insert(violation.property);
    }
  }
  trace_.made_by = {trial_->name, ""};
  trace_.verdict = verdict(whole);
  if (trial_->source) {
    faults::Json& noted = trace_.scenario[trial_->source->member] = trial_->source->noted;
    if (!how_->drops_trace_that_holds || trace_.verdict.outcome != traces::Outcome::holds) {
      noted["files"].update(scene_->files());
    }
    if (const faults::Json notes = scene_->notes(); notes.is_object()) {
      noted.update(notes);
    }
  }
  const simnet::Digest& digest = world_.digest();
  const std::vector<traces::Checkpoint> all = traces::with_end(
      digest.checkpoints(), {digest.events(), world_.now(), digest.value()}, whole);
  trace_.checkpoints = traces::thinned(all);
  if (how_->recipe != nullptr) {
    played.compared = traces::compare(*how_->recipe, {trace_.verdict, all, world_.now(), whole});
  }
  nemesis_->release();
  if (how_->seen != nullptr && watch_ && trial_->source) {
    *how_->seen = watch_->seen(*trial_->source->targets, simnet::Time(lasts(trace_.scenario)));
  }
  if (gate_ && how_->steering != nullptr) {
    how_->steering->record = gate_->record();
    how_->steering->record.final_state = final_state_;
    trace_.scenario[orders::kOrderMember] = to_json(gate_->order());
  }
  played.trace = trace_;
  played.events = world_.digest().events();
  played.outcomes = nemesis_->outcomes();
  for (std::size_t i = 0; i < played.outcomes.size(); ++i) {
    if (played.outcomes[i] >= faults::Outcome::cut_short) {
      ++played.struck[trace_.plan.faults[i].kind];
    }
  }
  static const std::vector<calls::Call> kUnwatched;
  played.blind_spots = scene_->review(watch_ ? watch_->live().calls() : kUnwatched);
  // The aimed search reports its own faults, because it tries them again.
  if (trace_.verdict.outcome == traces::Outcome::holds && how_->seen == nullptr) {
    using enum commands::Faults;
    const auto origin = trial_->plan && how_->recipe == nullptr ? given : drawn;
    traces::add(played.blind_spots, blind_spots_of(trace_.plan, played.outcomes, origin));
  }
  // The tape counts the change from the boot seed to the run's own, which is not in the recipe.
  const bool ends_in_start_up = boot_ && world_.now() < simnet::Time(boot_->until);
  played.unmatched = world_.tape().unmatched() - (ends_in_start_up ? 1 : 0);
  played.situations = probes_.by_name();
  for (const auto& [name, times] : run_.situations()) {
    played.situations[name] += times;
  }
  if (boot_) {  // the first start-up runs before the trial knows what to expect
    for (const Sometimes& known : trial_->sometimes) {
      played.situations.erase(fuzz::probe_for_quota(known.situation));
    }
  }
  std::erase_if(played.situations, [](const auto& each) { return each.second == 0; });
  if (how_->tells) {
    played.story = tell();
  }
  return played;
}

story::Story Player::tell() {
  for (Violation& violation : violations()) {
    story::Violation told;
    told.at_us = told.last_us = traces::microseconds(violation.at);
    told.property = told.statement = std::move(violation.property);
    told.what = std::move(violation.what);
    told.named = std::move(violation.names);
    recorder_.story().violations.push_back(std::move(told));
  }
  for (story::Span& span : recorder_.story().spans) {
    if (span.family == "disk") {  // it has the name of a file
      span.detail = run_.cleaned(span.detail);
    }
  }
  if (const std::vector<faults::Fault>& faults = trace_.plan.faults; gate_ && faults.empty()) {
    recorder_.story().race = gate_->race();
  } else if (watch_ && std::ranges::all_of(faults, aim::only_delays)) {
    recorder_.story().race = race_of_delays(*watch_, world_, run_.redactor());
  }
  recorder_.story().redactor = std::make_shared<traces::Redactor>(run_.redactor());
  story::Recipe recipe;
  recipe.scenario = trial_->name;
  recipe.about = trace_.verdict.outcome == traces::Outcome::unsupported ? trace_.verdict.message
                                                                        : trial_->about;
  recipe.seed = trace_.seed;
  recipe.digest = traces::hex(trace_.verdict.digest);
  recipe.outcome = to_string(trace_.verdict.outcome);
  recipe.note = trace_.note;
  recipe.faults = trace_.plan.faults.size();
  recipe.is_branch = std::ranges::any_of(trace_.tape, simnet::Tape::is_reseed);
  return recorder_.finish(std::move(recipe), world_.now());
}

}  // namespace trial
