#include "traces/trial/engine/player.h"

#include <algorithm>
#include <utility>

#include "properties/engine/processes/snapshot.h"
#include "properties/engine/runs/quota_names.h"
#include "properties/engine/search/faults/fault_spots.h"
#include "properties/engine/trace/writer.h"
#include "system/text/text.h"
#include "traces/trial/engine/draw.h"
#include "traces/trial/engine/scenario.h"

namespace trial {
namespace {

using std::chrono::milliseconds;

simnet::Time time_of(const faults::Fault& fault) { return simnet::Time(milliseconds(fault.at_ms)); }

// The end of a slice, after which somebody may end the run.
simnet::Time next_second(simnet::Time now) {
  return std::chrono::floor<std::chrono::seconds>(now) + std::chrono::seconds(1);
}

std::uint64_t seed_of(const Play& how) {
  return how.recipe == nullptr ? how.seed : how.recipe->seed;
}

}  // namespace

Player::Player(const Setup& setup, const Play& how, std::optional<Boot> boot,
               std::uint64_t world_seed)
    : setup_(&setup),
      how_(&how),
      boot_(boot),
      begin_(setup.begin),
      world_(world_seed),
      run_(world_),
      observers_(run_, how) {
  if (setup.programs) {
    run_.redactor() = setup.programs->redactor;
  }
  run_.set_starting_up(boot.has_value());
  run_.on_announced(how.on_announced);
  world_.set_journal(how.journal);
  if (how.coverage != nullptr && !boot) {
    cover(*how.coverage);
  }
  scene_ = boot ? begin_(run_) : setup.begin(run_);
}

Player::Player(const Setup& setup, const Play& how, const std::optional<Boot>& boot)
    : Player(setup, how, boot, boot ? boot->seed : seed_of(how)) {
  set_recipe();
  if (how.tells) {
    observers_.record(setup.narration, *nemesis_);
  }
  if (observers_.needs_calls(setup, trace_)) {
    observers_.watch_calls();
  }
  listen();
}

Player::Player(const Setup& setup, const Play& how, const ForSnapshot& boot)
    : Player(setup, how, Boot{.seed = boot.seed, .until = boot.until}, boot.seed) {
  nemesis_.emplace(world_, faults::Plan());
  observers_.record(setup.narration, *nemesis_);
  observers_.watch_calls();
}

// Processes may report until they end.
Player::~Player() {
  probes_.watch_all({});  // a hit after the world has ended must not read it
  world_.make_current();
  for (const auto& host : world_.hosts()) {
    host->stop(simnet::StopKind::process);
  }
  world_.set_tap(nullptr);
  observers_.disconnect();
}

void Player::abandon(std::unique_ptr<Player> player) {
  static auto* const abandoned = new std::vector<std::unique_ptr<Player>>;
  abandoned->push_back(std::move(player));
}

void Player::set_recipe() {
  if (how_->recipe == nullptr) {
    trace_ = draw_recipe(*setup_, run_, *how_, boot_);
  } else {
    trace_ = *how_->recipe;
    trace_.checkpoints.clear();
    if (trace_.scenario.at("hosts") != scenario_of(*setup_, world_).at("hosts")) {
      throw faults::InputError("scenario.hosts: expected those of this program");
    }
  }
  const std::vector<faults::Fault>& faults = trace_.plan.faults;
  const simnet::Time first_fault =
      faults.empty() ? simnet::Time::max()
                     : time_of(std::ranges::min(faults, {}, &faults::Fault::at_ms));
  if (!boot_) {
    run_.set_first_fault(first_fault);
  } else {
    const auto until_ms = static_cast<std::uint64_t>(boot_->until.count());
    world_.tape().replay({simnet::Tape::reseed_at(until_ms, key_of(trace_.seed).at(1))});
  }
  world_.tape().replay(trace_.tape);
  nemesis_.emplace(world_, trace_.plan);
}

void Player::stand_still() {
  static const Play kNobody;
  how_ = &kNobody;
  observers_.set_play(kNobody);
  setup_ = nullptr;
  run_.on_announced({});
  recording_.reset();
  traces::make_snapshot(world_);
}

void Player::set_play(const Setup& setup, const Play& how) {
  setup_ = &setup;
  how_ = &how;
  observers_.set_play(how);
  recording_.emplace(probes_);
}

void Player::resume(const Setup& setup, const Play& how) {
  set_play(setup, how);
  set_recipe();
  observers_.resume_recording(*nemesis_);
  listen();
}

void Player::go_until(simnet::Time time, const Setup& setup, const Play& how) {
  set_play(setup, how);
  if (begin()) {
    advance(std::min(time, simnet::Time(setup.lasts) - simnet::Duration(1)));
  }
}

bool Player::resume_with_faults(const Setup& setup, const Play& how) {
  set_play(setup, how);
  trace_ = draw_recipe(setup, run_, how, boot_);
  const std::vector<aim::Watch::Told>& past = observers_.watch().told();
  // From second 0, a run that is over would still have gone on to the end of its second.
  const bool is_over = judge().is_stuck() || run_.is_finished();
  if (is_over || aim::count_before_faults(past, trace_.plan) < past.size()) {
    return false;
  }
  nemesis_->set_plan(trace_.plan);
  nemesis_->start(boot().until.count());
  for (const aim::Watch::Told& told : past) {
    nemesis_->passes(told.call);
  }
  return true;
}

void Player::cover(fuzz::Coverage& coverage) {
  const auto reached = [&](std::string_view name) { coverage.reached(world_, name); };
  probes_.watch_all(reached);
  run_.on_reached(reached);
  run_.on_state([&](std::uint64_t state) { coverage.in_state(world_, state); });
}

// With a boot, the scene learns of the first fault only when that strikes. So a run from which a
// fault is withdrawn equals the run without it.
void Player::listen() {
  run_.on_announced(how_->on_announced);
  run_.on_pause([this](simnet::Time until) {
    nemesis_->pause_until(until);
    boot_again();
  });
  run_.on_leads([this](const std::string& host) { nemesis_->leads(host); });
  if (how_->tells) {
    run_.on_violated(how_->on_violation);
  }
  nemesis_->set_observer([this](const faults::Fault& fault, bool strikes) {
    if (boot_) {
      run_.set_first_fault(simnet::Time());
    }
    observers_.on_fault(fault, strikes);
  });
  observers_.connect(*setup_, *nemesis_, trace_);
  if (how_->between || boot_) {
    world_.set_between([this](simnet::Time next) { between_events(next); });
  }
  attach_scene();
}

void Player::attach_scene() {
  if (!setup_->programs) {
    return;
  }
  const auto detach = [this] {
    world_.set_between({});
    world_.set_tap(nullptr);
    world_.set_journal(nullptr);
    run_.on_told({});
    run_.on_violated({});
    run_.on_announced({});
    observers_.stop();
    nemesis_->pause_until(simnet::Time::max());
  };
  attached_ = &dynamic_cast<ProgramScene&>(*scene_);
  attached_->attach({.recipe = trace_,
                     .watch = observers_.watch(),
                     .nemesis = *nemesis_,
                     .references = setup_->programs->references.get(),
                     .inquiry = setup_->programs->inquiry.get(),
                     .database_report = observers_.database_report(),
                     .detach = detach});
  world_.set_between([this](simnet::Time next) { between_events(next); });
}

traces::LiveRun Player::live_run() {
  traces::LiveRun live{.world = world_, .nemesis = *nemesis_};
  if (setup_->programs) {
    live.guest_of = [this](const std::string& host) { return scene_->guest_of(host); };
    live.cleaned = [this](std::string_view text) { return run_.cleaned(text); };
    live.blind_spots = [this] { return scene_->review({}); };
  }
  return live;
}

void Player::between_events(simnet::Time next) {
  const std::vector<faults::Fault>& faults = trace_.plan.faults;
  if (how_->between) {
    how_->between(live_run(), next);
  }
  if (attached_ != nullptr && !(boot_ && run_.is_starting_up())) {
    attached_->between_events();
  }
  // Unlike withdraw_held_faults(), this leaves no event for a fault that was withdrawn before.
  for (; boot_ && due_faults_ < faults.size() && time_of(faults[due_faults_]) <= next;
       ++due_faults_) {
    if (run_.holds_faults() && !faults[due_faults_].at_call) {
      nemesis_->withdraw(due_faults_);
    }
  }
}

void Player::withdraw_held_faults() {
  for (std::size_t i = 0; run_.holds_faults() && i < trace_.plan.faults.size(); ++i) {
    const auto decide = [this, i] {
      if (run_.holds_faults() && !trace_.plan.faults[i].at_call) {
        nemesis_->withdraw(i);
      }
    };
    if (const simnet::Time at = time_of(trace_.plan.faults[i]); at == simnet::Time()) {
      decide();
    } else {
      world_.at(at - simnet::Duration(1), decide);
    }
  }
}

void Player::begin_faults_and_steps() {
  const bool arms_faults = boot_ && !run_.is_starting_up() &&
                           trace_.scenario.at(kBootMember).value(kArmsFaultsMember, false);
  nemesis_->start(arms_faults ? boot_->until.count() : -1);
  if (!boot_) {
    withdraw_held_faults();
  }
  for (const Step& step : steps_from(trace_.workload, "workload")) {
    world_.at(simnet::Time(milliseconds(step.at_ms)), [this, step] { scene_->act(step); });
  }
}

void Player::boot_machines() {
  has_booted_machines_ = true;
  for (const auto& [name, machine] : run_.machines()) {
    if (machine.boots) {
      world_.find(name)->boot();
    }
  }
}

bool Player::start_up() {
  const simnet::Time last = simnet::Time(boot().until) - simnet::Duration(1);
  if (!has_booted_machines_) {
    boot_machines();
  }
  if (!advance(last)) {
    return false;
  }
  if (world_.now() == last) {
    world_.at(last, [this] { scene_->start_up_ends(); });
    world_.run_until(last);
  }
  run_.set_starting_up(false);
  return true;
}

// The end is set between two events, from which on this is the same as start_up().
bool Player::find_end_of_start_up(simnet::Time limit) {
  boot_machines();
  while (world_.now() < limit && !judge().is_stuck() && !run_.is_finished()) {
    const simnet::Time slice_end = next_second(world_.now());
    while (!run_.is_ready() && !world_.queue().empty() && world_.queue().next_time() <= slice_end) {
      if (is_start_up_given_up()) {
        return false;
      }
      world_.step();
    }
    if (run_.is_ready()) {
      const auto now = std::chrono::floor<milliseconds>(world_.now().time_since_epoch());
      boot_ = Boot{.seed = world_.seed(), .until = std::max(boot().until, now + milliseconds(1))};
      world_.run_until(std::min(slice_end, simnet::Time(boot().until) - simnet::Duration(1)));
      return start_up();
    }
    world_.run_until(slice_end);
    if (!end_slice()) {
      return false;
    }
  }
  return false;
}

Played Player::go_without_seed(bool is_whole) {
  trace_.made_by = {setup_->name, ""};
  trace_.seed = std::exchange(boot_, std::nullopt).value_or(Boot()).seed;
  trace_.scenario = scenario_of(*setup_, world_);
  trace_.workload = workload_of({});
  attach_scene();
  return go_to_end(is_whole);
}

// False: somebody has ended the run.
bool Player::begin() {
  if (std::exchange(has_begun_, true)) {
    return true;
  }
  if (!boot_) {
    begin_faults_and_steps();
    boot_machines();
    return true;
  }
  // Events of equal time run in the order in which they were scheduled. So a run that could go on
  // from a snapshot schedules its faults only after the start-up, as it would there.
  const bool has_early_faults = has_fault_before(trace_.plan, boot_->until);
  if (has_early_faults) {
    begin_faults_and_steps();
  }
  if (run_.is_starting_up() && !start_up()) {
    return false;
  }
  if (how_->coverage != nullptr) {
    cover(*how_->coverage);
  }
  if (!has_early_faults) {
    begin_faults_and_steps();
  }
  scene_->seed_begins();
  return true;
}

Played Player::go() { return go_to_end(begin()); }

Played Player::go_to_end(bool is_whole) {
  const simnet::Time repaired(lasts(trace_.scenario));
  is_whole = is_whole && advance(repaired);
  if (is_whole) {
    nemesis_->release();
    boot_again();
    scene_->calm_begins();
    is_whole = advance(repaired + calm(trace_.scenario));
  }
  if (is_whole && !judge().is_stuck()) {
    scene_->end();
  }
  if (how_->between) {
    how_->between(live_run(), simnet::Time::max());
  }
  return result(is_whole);
}

// Machines that the scene has not booted yet stay off.
void Player::boot_again() {
  for (const auto& host : world_.hosts()) {
    if (host->incarnation() > 0) {
      host->boot();
    }
  }
}

// False: somebody has ended the run.
bool Player::advance(simnet::Time until) {
  while (world_.now() < until && !judge().is_stuck() && !run_.is_finished()) {
    if (world_.now() >= simnet::Time(std::chrono::seconds(how_->turn_at_s))) {
      world_.tape().turn(how_->future);
    }
    const simnet::Time slice_end = std::min(until, next_second(world_.now()));
    while (!world_.run_until(slice_end, run_.is_starting_up() ? 1 : UINT64_MAX)) {
      if (is_start_up_given_up()) {
        return false;
      }
    }
    if (!end_slice()) {
      return false;
    }
  }
  return true;
}

// A start-up may run in the process of the command, which has no hang detection. So it also polls
// Play::interrupted within a slice, in case virtual time hardly passes.
bool Player::is_start_up_given_up() {
  constexpr std::uint64_t kEventsPerQuestion = 256;
  return ++start_up_steps_ % kEventsPerQuestion == 0 && how_->interrupted && how_->interrupted();
}

// A snapshot knows nothing of stop_when_violated, so that waits until the start-up is over.
bool Player::end_slice() {
  if (how_->on_second) {
    how_->on_second(world_.now());
  }
  return !(how_->interrupted && how_->interrupted()) && !observers_.is_redundant() &&
         !(how_->stop_when_violated && !run_.is_starting_up() && !judge().violations().empty());
}

void Player::note_programs() {
  const std::optional<Programs>& programs = setup_->programs;
  if (!programs) {
    return;
  }
  faults::Json& noted = trace_.scenario[programs->member] = programs->noted;
  if (!how_->drops_trace_that_holds || trace_.verdict.outcome != traces::Outcome::holds) {
    noted["files"].update(scene_->files());
  }
  if (const faults::Json notes = scene_->notes(); notes.is_object()) {
    noted.update(notes);
  }
}

Played Player::result(bool whole) {
  Played played;
  played.violated = judge().violated_properties();
  trace_.made_by = {setup_->name, ""};
  trace_.verdict = judge().verdict(whole);
  note_programs();
  const simnet::Digest& digest = world_.digest();
  const std::vector<traces::Checkpoint> all = traces::with_end(
      digest.checkpoints(), {digest.events(), world_.now(), digest.value()}, whole);
  trace_.checkpoints = traces::thinned(all);
  if (how_->recipe != nullptr) {
    played.compared = traces::compare(*how_->recipe, {trace_.verdict, all, world_.now(), whole});
  }
  nemesis_->release();
  observers_.report(*setup_, trace_);
  played.trace = trace_;
  played.events = world_.digest().events();
  played.outcomes = nemesis_->outcomes();
  for (std::size_t i = 0; i < played.outcomes.size(); ++i) {
    if (played.outcomes[i] >= faults::Outcome::cut_short) {
      ++played.struck[trace_.plan.faults[i].kind];
    }
  }
  played.blind_spots = scene_->review(observers_.calls());
  // The aimed search reports its own faults, because it tries them again.
  if (trace_.verdict.outcome == traces::Outcome::holds && how_->seen == nullptr) {
    using enum search::Faults;
    const auto origin = setup_->plan && how_->recipe == nullptr ? given : drawn;
    traces::add(played.blind_spots, blind_spots_of(trace_.plan, played.outcomes, origin));
  }
  // The tape counts the change from the boot seed to the run's own, which is not in the recipe.
  const bool ends_in_start_up = boot_ && world_.now() < simnet::Time(boot_->until);
  played.unmatched = world_.tape().unmatched() - (ends_in_start_up ? 1 : 0);
  played.situations = probes_.by_name();
  for (const auto& [name, times] : run_.situations()) {
    played.situations[name] += times;
  }
  if (boot_) {  // the first start-up runs before the setup says what to expect
    for (const Sometimes& known : setup_->sometimes) {
      played.situations.erase(fuzz::probe_for_quota(known.situation));
    }
  }
  std::erase_if(played.situations, [](const auto& each) { return each.second == 0; });
  if (how_->tells) {
    played.story = observers_.tell(*setup_, trace_, judge().violations());
  }
  return played;
}

}  // namespace trial
