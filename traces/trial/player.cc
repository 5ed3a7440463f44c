#include "traces/trial/player.h"

#include <algorithm>
#include <utility>

#include "traces/runs/processes/snapshot.h"
#include "traces/story/call_messages.h"
#include "traces/text.h"
#include "traces/trial/branch_steps.h"
#include "traces/trial/fault_plan.h"
#include "traces/trial/recipe.h"

namespace trial {
namespace {

using std::chrono::milliseconds;

simnet::Time time_of(const faults::Fault& fault) { return simnet::Time(milliseconds(fault.at_ms)); }

// The end of a slice, after which somebody may end the run.
simnet::Time next_second(simnet::Time now) {
  return std::chrono::floor<std::chrono::seconds>(now) + std::chrono::seconds(1);
}

// As World::root_key() of a world with this seed.
simnet::StreamKey key_of(std::uint64_t seed) { return simnet::StreamKey(0).child(seed); }

std::uint64_t seed_of(const Play& how) {
  return how.recipe == nullptr ? how.seed : how.recipe->seed;
}

}  // namespace

Player::Player(const Trial& trial, const Play& how, std::optional<Boot> boot,
               std::uint64_t world_seed)
    : trial_(&trial),
      how_(&how),
      boot_(boot),
      begin_(trial.begin),
      world_(world_seed),
      run_(world_),
      recorder_([this](std::string_view bytes, std::uint16_t, bool) {
        return story::as_text(bytes, run_.redactor());
      }) {
  if (trial.source) {
    run_.redactor() = trial.source->redactor;
  }
  run_.set_starting_up(boot.has_value());
  run_.on_announced(how.on_announced);
  world_.set_journal(how.journal);
  if (how.coverage != nullptr && !boot) {
    cover(*how.coverage);
  }
  scene_ = boot ? begin_(run_) : trial.begin(run_);
}

Player::Player(const Trial& trial, const Play& how, const std::optional<Boot>& boot)
    : Player(trial, how, boot, boot ? boot->seed : seed_of(how)) {
  set_recipe();
  if (how.tells) {
    record();
  }
  if (needs_calls()) {
    watch_calls();
  }
  listen();
}

Player::Player(const Trial& trial, const Play& how, const ForSnapshot& boot)
    : Player(trial, how, Boot{.seed = boot.seed, .until = boot.until}, boot.seed) {
  nemesis_.emplace(world_, faults::Plan());
  record();
  watch_calls();
}

// Processes may report until they end.
Player::~Player() {
  probes_.watch_all({});  // a hit after the world has ended must not read it
  world_.make_current();
  for (const auto& host : world_.hosts()) {
    host->stop(simnet::StopKind::process);
  }
  world_.set_tap(nullptr);
}

void Player::abandon(std::unique_ptr<Player> player) {
  static auto* const abandoned = new std::vector<std::unique_ptr<Player>>;
  abandoned->push_back(std::move(player));
}

void Player::draw_recipe() {
  trace_.made_by = {trial_->name, ""};
  trace_.seed = how_->seed;
  trace_.scenario = scenario_of(*trial_, world_);
  const simnet::StreamKey key = key_of(trace_.seed);
  const auto plan_of = [&](const fuzz::Branch& branch) {
    return draw_faults(*trial_, run_, key.child("faults"), after_start_up(branch, boot_));
  };
  trace_.plan = how_->plan ? how_->plan(plan_of) : plan_of(how_->branch);
  simnet::Random random(key.child("steps"));
  trace_.workload = workload_of(branch_steps(
      *trial_, trial_->steps ? trial_->steps(random) : std::vector<Step>(), how_->branch));
  for (simnet::Tape::Entry& reseed : fuzz::branch_tape(after_start_up(how_->branch, boot_))) {
    if (!trace_.tape.empty() && trace_.tape.back().occurrence == reseed.occurrence) {
      trace_.tape.pop_back();  // a trace has each choice once, and the later one counts
    }
    trace_.tape.push_back(std::move(reseed));
  }
  if (boot_) {
    trace_.scenario[kBootMember] = to_json(*boot_);
  }
}

void Player::set_recipe() {
  if (how_->recipe == nullptr) {
    draw_recipe();
  } else {
    trace_ = *how_->recipe;
    trace_.checkpoints.clear();
    if (trace_.scenario.at("hosts") != scenario_of(*trial_, world_).at("hosts")) {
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
  trial_ = nullptr;
  run_.on_announced({});
  recording_.reset();
  traces::make_snapshot(world_);
}

void Player::resume(const Trial& trial, const Play& how) {
  trial_ = &trial;
  how_ = &how;
  recording_.emplace(probes_);
  set_recipe();
  is_recording_ = how.tells;
  if (is_recording_) {
    recorder_.watch(world_, *nemesis_);
  } else {
    world_.set_tap(nullptr);
    run_.on_told({});
  }
  listen();
}

traces::LiveRun Player::live_run() {
  traces::LiveRun live{.world = world_, .nemesis = *nemesis_};
  if (trial_->source) {
    live.guest_of = [this](const std::string& host) { return scene_->guest_of(host); };
    live.cleaned = [this](std::string_view text) { return run_.cleaned(text); };
  }
  return live;
}

void Player::between_events(simnet::Time next) {
  const std::vector<faults::Fault>& faults = trace_.plan.faults;
  if (how_->between) {
    how_->between(live_run(), next);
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
  nemesis_->start();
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
  while (world_.now() < limit && !is_stuck() && !run_.is_finished()) {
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
  trace_.made_by = {trial_->name, ""};
  trace_.seed = std::exchange(boot_, std::nullopt).value_or(Boot()).seed;
  trace_.scenario = scenario_of(*trial_, world_);
  trace_.workload = workload_of({});
  return go_to_end(is_whole);
}

Played Player::go() {
  if (!boot_) {
    begin_faults_and_steps();
    boot_machines();
    return go_to_end(true);
  }
  // Events of equal time run in the order in which they were scheduled. So a run that could go on
  // from a snapshot schedules its faults only after the start-up, as it would there.
  const bool has_early_faults = has_fault_before(trace_.plan, boot_->until);
  if (has_early_faults) {
    begin_faults_and_steps();
  }
  if (run_.is_starting_up() && !start_up()) {
    return go_to_end(false);
  }
  if (how_->coverage != nullptr) {
    cover(*how_->coverage);
  }
  if (!has_early_faults) {
    begin_faults_and_steps();
  }
  scene_->seed_begins();
  return go_to_end(true);
}

Played Player::go_to_end(bool is_whole) {
  const simnet::Time repaired(lasts(trace_.scenario));
  is_whole = is_whole && advance(repaired);
  if (is_whole) {
    nemesis_->release();
    boot_again();
    scene_->calm_begins();
    is_whole = advance(repaired + calm(trace_.scenario));
  }
  if (is_whole && !is_stuck()) {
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
  while (world_.now() < until && !is_stuck() && !run_.is_finished()) {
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
  return !(how_->interrupted && how_->interrupted()) && !(gate_ && gate_->is_redundant()) &&
         !(how_->stop_when_violated && !run_.is_starting_up() && !violations().empty());
}

}  // namespace trial
