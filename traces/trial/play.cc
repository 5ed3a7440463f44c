#include "traces/trial/play.h"

#include <algorithm>
#include <utility>

#include "faults/nemesis.h"
#include "simnet/guests/program.h"
#include "system/probe/probe.h"
#include "traces/calls/log.h"
#include "traces/fuzz/finding.h"
#include "traces/fuzz/signature.h"
#include "traces/story/call_messages.h"
#include "traces/story/json.h"
#include "traces/story/recorder.h"
#include "traces/trial/branch_steps.h"
#include "traces/trial/fault_plan.h"
#include "traces/trial/recipe.h"
#include "traces/writer.h"

namespace trial {
namespace {

constexpr simnet::Duration kSlice = std::chrono::seconds(1);  // then somebody may end the run
constexpr const char* kAbort = "abort";

class Player {
 public:
  Player(const Trial& trial, const Play& how)
      : trial_(trial),
        how_(how),
        world_(how.recipe == nullptr ? how.seed : how.recipe->seed),
        run_(world_),
        recorder_([this](std::string_view bytes, std::uint16_t, bool) {
          return story::as_text(bytes, run_.redactor());
        }) {
    if (trial.source) {
      run_.redactor() = trial.source->redactor;
    }
    run_.on_announced(how.on_announced);
    world_.set_journal(how.journal);
    if (how.coverage != nullptr) {
      cover(*how.coverage);
    }
    scene_ = trial.begin(run_);
    set_recipe();
    if (const auto& faults = trace_.plan.faults; !faults.empty()) {
      const std::int64_t first_ms = std::ranges::min(faults, {}, &faults::Fault::at_ms).at_ms;
      run_.set_first_fault(simnet::Time(std::chrono::milliseconds(first_ms)));
    }
    nemesis_.emplace(world_, trace_.plan);
    observe();
  }

  const traces::Trace& recipe() const { return trace_; }

  Played go() {
    const traces::LiveRun live{world_, *nemesis_};
    if (how_.between) {
      world_.set_between([this, live](simnet::Time next) { how_.between(live, next); });
    }
    nemesis_->start();
    withdraw_held_faults();
    for (const Step& step : steps_from(trace_.workload, "workload")) {
      world_.at(simnet::Time(std::chrono::milliseconds(step.at_ms)),
                [this, step] { scene_->act(step); });
    }
    boot();
    const simnet::Time repaired(lasts(trace_.scenario));
    bool whole = advance(repaired);
    if (whole) {
      heal();
      scene_->calm_begins();
      whole = advance(repaired + calm(trace_.scenario));
    }
    if (whole && !is_stuck()) {
      scene_->end();
    }
    if (how_.between) {
      how_.between(live, simnet::Time::max());
    }
    return result(whole);
  }

  // Processes may report until they end.
  ~Player() {
    probes_.watch_all({});  // a hit after the world has ended must not read it
    for (const auto& host : world_.hosts()) {
      host->stop(simnet::StopKind::process);
    }
    world_.set_tap(nullptr);
  }
  Player(const Player&) = delete;
  Player& operator=(const Player&) = delete;

 private:
  void set_recipe() {
    if (how_.recipe != nullptr) {
      trace_ = *how_.recipe;
      trace_.checkpoints.clear();
      if (trace_.scenario.at("hosts") != scenario_of(trial_, world_).at("hosts")) {
        throw faults::InputError("scenario.hosts: expected those of this program");
      }
      world_.tape().replay(trace_.tape);
      return;
    }
    trace_.made_by = {trial_.name, ""};
    trace_.seed = how_.seed;
    trace_.scenario = scenario_of(trial_, world_);
    trace_.plan = draw_faults(trial_, run_, world_.root_key().child("faults"), how_.branch);
    simnet::Random random = world_.stream("steps");
    trace_.workload = workload_of(branch_steps(
        trial_, trial_.steps ? trial_.steps(random) : std::vector<Step>(), how_.branch));
    trace_.tape = fuzz::branch_tape(how_.branch);
    world_.tape().replay(trace_.tape);
  }

  void withdraw_held_faults() {
    for (std::size_t i = 0; run_.holds_faults() && i < trace_.plan.faults.size(); ++i) {
      const auto decide = [this, i] {
        if (run_.holds_faults()) {
          nemesis_->withdraw(i);
        }
      };
      const simnet::Time at(std::chrono::milliseconds(trace_.plan.faults[i].at_ms));
      at == simnet::Time() ? decide() : void(world_.at(at - simnet::Duration(1), decide));
    }
  }

  void cover(fuzz::Coverage& coverage) {
    const auto reached = [&](std::string_view name) { coverage.reached(world_, name); };
    probes_.watch_all(reached);
    run_.on_reached(reached);
    run_.on_state([&](std::uint64_t state) { coverage.in_state(world_, state); });
  }

  void observe() {
    run_.on_leads([this](const std::string& host) { nemesis_->leads(host); });
    if (!how_.tells) {
      return;
    }
    for (const auto& host : world_.hosts()) {
      const auto machine = run_.machines().find(host->name());
      const bool client = machine != run_.machines().end() && machine->second.client;
      recorder_.add_host({host->name(), client ? "user" : "server", host->region()});
    }
    recorder_.watch(world_, *nemesis_);
    recorder_.record_calls(calls_, [this](story::Story& story) { describe_calls(story, run_.redactor()); });
    story::Narration& narration = recorder_.story().narration = trial_.narration;
    if (!narration.kind) {  // a scene reports only what matters
      narration.kind = [](std::string_view) {
        return story::EventKind{.weight = 7, .decides = true};
      };
    }
    run_.on_violated(how_.on_violation);
    run_.on_told([this](Told told) {
      const bool is_named = !told.fields.is_null();
      recorder_.add_event(told.at, told.host - 1, is_named ? told.what : "trial.told",
                          story::dumped(is_named ? told.fields : Json{{"text", told.what}}));
      if (how_.on_event) {
        how_.on_event(told.at, world_.host(told.host).name(), recorder_.story().events.back().name);
      }
      if (how_.on_told) {
        told.what = words_of(recorder_.story(), recorder_.story().events.back());
        how_.on_told(world_.hosts()[told.host - 1]->name(), told);
      }
    });
    nemesis_->set_observer([this](const faults::Fault& fault, bool strikes) {
      recorder_.add_fault(world_.now(), fault, strikes);
    });
  }

  void boot() {
    for (const auto& [name, machine] : run_.machines()) {
      if (machine.boots) {
        world_.find(name)->boot();
      }
    }
  }

  // Machines that the scene has not booted yet stay off.
  void heal() {
    nemesis_->release();
    for (const auto& host : world_.hosts()) {
      if (host->incarnation() > 0) {
        host->boot();
      }
    }
  }

  // Each further start of such a guest would take as long again.
  bool is_stuck() {
    return std::ranges::any_of(world_.aborts(), [this](const simnet::Abort& death) {
      return death.is_unsupported ||
             (guests::never_waits(death.what) && !nemesis_->excuses_stop(death.host, death.at));
    });
  }

  // The first guest that has needed what is not simulated. Null: none.
  const simnet::Abort* unsupported() {
    const auto found = std::ranges::find_if(world_.aborts(), &simnet::Abort::is_unsupported);
    return found == world_.aborts().end() ? nullptr : &*found;
  }

  // False: somebody has ended the run.
  bool advance(simnet::Time until) {
    while (world_.now() < until && !is_stuck() && !run_.is_finished()) {
      if (world_.now() >= simnet::Time(std::chrono::seconds(how_.turn_at_s))) {
        world_.tape().turn(how_.future);
      }
      world_.run_until(std::min(until, world_.now() + kSlice));
      if (how_.on_second) {
        how_.on_second(world_.now());
      }
      if ((how_.interrupted && how_.interrupted()) ||
          (how_.stop_when_violated && !violations().empty())) {
        return false;
      }
    }
    return true;
  }

  // Runs with the same crash may have met other gaps. Where a thread was stopped that never waits
  // differs from run to run.
  Violation violation_of(const simnet::Abort& death) const {
    const std::string what = death.host + " ended by itself: " + words_for(death);
    const std::string gaps = run_.gaps_of(death.host, death.at - Run::kRecent, death.at);
    std::string signature = gaps.empty() ? "" : fuzz::shape_of(what);
    if (trial_.source) {
      signature = fuzz::signature_of(guests::never_waits(death.what) ? death.host + " never waits" : what);
    }
    return {death.at, kAbort, what + gaps, {}, signature};
  }

  // It may quote what the guest has printed.
  std::string words_for(const simnet::Abort& death) const {
    return trial_.source ? run_.cleaned(death.what) : death.what;
  }

  // What the scene has reported, and processes that ended by themselves without a fault of their
  // disk. What happens after a guest has met a limit of the simulation does not count.
  std::vector<Violation> violations() {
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

  traces::Verdict verdict(bool whole) {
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

  Played result(bool whole) {
    Played played;
    for (const Violation& violation : run_.violations()) {
      if (unsupported() == nullptr || violation.at < unsupported()->at) {
        played.violated.insert(violation.property);
      }
    }
    trace_.made_by = {trial_.name, ""};
    trace_.verdict = verdict(whole);
    if (trial_.source) {
      Json& noted = trace_.scenario[trial_.source->member] = trial_.source->noted;
      noted["files"].update(scene_->files());
    }
    const simnet::Digest& digest = world_.digest();
    const std::vector<traces::Checkpoint> all = traces::with_end(
        digest.checkpoints(), {digest.events(), world_.now(), digest.value()}, whole);
    trace_.checkpoints = traces::thinned(all);
    if (how_.recipe != nullptr) {
      played.compared = traces::compare(*how_.recipe, {trace_.verdict, all, world_.now(), whole});
    }
    nemesis_->release();
    played.trace = trace_;
    played.events = world_.digest().events();
    played.struck = nemesis_->struck();
    played.unmatched = world_.tape().unmatched();
    played.situations = probes_.by_name();
    for (const auto& [name, times] : run_.situations()) {
      played.situations[name] += times;
    }
    std::erase_if(played.situations, [](const auto& each) { return each.second == 0; });
    if (how_.tells) {
      played.story = tell();
    }
    return played;
  }

  story::Story tell() {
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
    story::Recipe recipe;
    recipe.scenario = trial_.name;
    recipe.about = trace_.verdict.outcome == traces::Outcome::unsupported ? trace_.verdict.message
                                                                          : trial_.about;
    recipe.seed = trace_.seed;
    recipe.digest = traces::hex(trace_.verdict.digest);
    recipe.outcome = to_string(trace_.verdict.outcome);
    recipe.note = trace_.note;
    recipe.faults = trace_.plan.faults.size();
    recipe.is_branch = std::ranges::any_of(trace_.tape, simnet::Tape::is_reseed);
    return recorder_.finish(std::move(recipe), world_.now());
  }

  const Trial& trial_;
  const Play& how_;
  probe::Counts probes_;
  const probe::Recording recording_{probes_};
  simnet::World world_;
  Run run_;
  calls::Log calls_;
  story::Recorder recorder_;
  std::unique_ptr<Scene> scene_;
  traces::Trace trace_;
  std::optional<faults::Nemesis> nemesis_;
};

}  // namespace

Played play(const Trial& trial, const Play& how) { return Player(trial, how).go(); }

traces::Trace recipe_of(const Trial& trial, const Play& how) { return Player(trial, how).recipe(); }

}  // namespace trial
