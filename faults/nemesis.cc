#include "faults/nemesis.h"

#include <algorithm>
#include <utility>

#include "faults/network.h"
#include "faults/struck_call.h"
#include "system/probe/invariant.h"

namespace faults {
namespace {

simnet::Time to_time(std::int64_t ms) { return simnet::Time(std::chrono::milliseconds(ms)); }

std::int64_t to_ms(simnet::Time time) {
  return std::chrono::floor<std::chrono::milliseconds>(time.time_since_epoch()).count();
}

bool cuts_power(Kind kind) { return kind == Kind::power_cut || kind == Kind::power_cut_when; }

bool loses_unsynced(const Fault& fault) {
  return (fault.kind == Kind::power_loss || fault.kind == Kind::power_cut) &&
         fault.variant == kLosesUnsynced;
}

bool on(const Fault& fault, const std::string& host) {
  return std::find(fault.hosts.begin(), fault.hosts.end(), host) != fault.hosts.end();
}

bool needs_use(Kind kind) { return kind == Kind::setting || shape_of(kind).family == Family::disk; }

bool needs_process(Kind kind) {
  return kind == Kind::crash || kind == Kind::restart || kind == Kind::pause ||
         kind == Kind::kill_process || kind == Kind::pause_process;
}

// Whether its duration is only the time in which it may strike.
bool acts_once(const Fault& fault) {
  return cuts_power(fault.kind) || repeats(fault) ||
         (answers_with_error(fault) && fault.effect == CallEffect::error);
}

}  // namespace

Nemesis::Nemesis(simnet::World& world, Plan plan)
    : world_(world), plan_(std::move(plan)), acts_(plan_.faults) {}

void Nemesis::set_plan(Plan plan) {
  plan_ = std::move(plan);
  acts_ = plan_.faults;
}

void Nemesis::start() { start(-1); }

void Nemesis::start(std::int64_t armed_ms) {
  for (std::size_t i = 0; i < plan_.faults.size(); ++i) {
    schedule_start(i, armed_ms);
  }
}

void Nemesis::schedule_start(std::size_t i, std::int64_t armed_ms) {
  const Fault& fault = plan_.faults[i];
  if (shape_of(fault.kind).aimed) {
    schedule(i, fault.at_ms, [this, i] { aim(aim_.due(i, plan_.faults[i])); });
  } else if (Triggers::waits(fault)) {
    wait_for_trigger(i, fault.at_call && fault.at_ms == armed_ms);
  } else if (fault.kind == Kind::power_cut_when) {
    schedule(i, fault.at_ms, [this, i] { watching_.insert(i); });
    schedule_end(i);
  } else {
    schedule(i, fault.at_ms, [this, i] { strike(i); });
    schedule_end(i);
  }
}

void Nemesis::reserve(std::size_t faults) {
  plan_.faults.reserve(faults);
  acts_.reserve(faults);
}

std::size_t Nemesis::add(Fault fault) {
  const std::size_t index = acts_.size();
  invariant(index < std::min(plan_.faults.capacity(), acts_.capacity()),
            "faults do not move in memory while triggers point to them");
  acts_.push_back(fault);
  plan_.faults.push_back(std::move(fault));
  schedule_start(index, -1);
  return index;
}

void Nemesis::end_now(std::size_t index) {
  if (active_.contains(index)) {
    acts_[index].for_ms = plan_.faults[index].for_ms = to_ms(world_.now()) - acts_[index].at_ms;
    end(index);
  }
}

void Nemesis::schedule(std::size_t index, std::int64_t at_ms, std::function<void()> action) {
  auto task = std::make_unique<simnet::FunctionTask<std::function<void()>>>(std::move(action));
  scheduled_[index].push_back(task.get());
  world_.schedule(to_time(at_ms), std::move(task));
}

void Nemesis::withdraw(std::size_t index) {
  for (simnet::Task* const task : std::exchange(scheduled_[index], {})) {
    world_.cancel(*task);
  }
  if (triggers_ != nullptr) {
    triggers_->disarm(index);
  }
}

void Nemesis::schedule_end(std::size_t index) {
  const Fault& fault = plan_.faults[index];
  if (shape_of(fault.kind).lasts) {
    schedule(index, fault.at_ms + fault.for_ms, [this, index] { end(index); });
  }
}

void Nemesis::wait_for_trigger(std::size_t index, bool at_once) {
  if (triggers_ == nullptr) {
    triggers_ = std::make_shared<Triggers>(world_, [this](std::size_t i) { strike_at_trigger(i); });
  }
  const auto arm = [this, index] { triggers_->arm(index, plan_.faults[index]); };
  if (at_once) {
    arm();
  } else {
    schedule(index, plan_.faults[index].at_ms, arm);
  }
}

// Connections are broken by a later event, because the sender is in the middle of using one.
void Nemesis::strike_at_trigger(std::size_t index) {
  Fault& act = acts_[index];
  act.at_ms = to_ms(world_.now());
  if (shape_of(act.kind).lasts) {
    strike(index);
    world_.at(to_time(act.at_ms + act.for_ms), [this, index] { end(index); });
  } else {
    world_.at(world_.now(), [this, index] { strike(index); });
  }
}

// A call_error must act before the bytes leave, and a power cut before the disk call. All other
// faults are a later event, because the sender is in the middle of a task.
void Nemesis::passes(const PassingCall& call) {
  if (triggers_ == nullptr) {
    return;
  }
  for (const std::size_t index : triggers_->ending_at(call)) {
    if (active_.contains(index)) {
      world_.at(world_.now() + std::chrono::microseconds(acts_[index].until_call->after_us),
                [this, index] { end(index); });
    }
  }
  for (const std::size_t index : triggers_->due_at(call)) {
    const Fault& fault = acts_[index];
    if (call.is_to_disk && fault.kind == Kind::power_cut && fault.at_call->after_us == 0) {
      strike_at_call(index, call);
    } else if (!strikes_one_call(fault)) {
      world_.at(world_.now() + std::chrono::microseconds(fault.at_call->after_us),
                [this, index, call] { strike_at_call(index, call); });
    } else if (!call.is_to_disk &&
               (!(repeats(fault) || answers_with_error(fault)) || !call.request.empty())) {
      strike_at_call(index, call);
    }
  }
}

// Of the replicas that the plan names, the fault strikes the one that takes part in the call. One
// with peers strikes all, so that it meets the retries too.
void Nemesis::strike_at_call(std::size_t index, const PassingCall& call) {
  if (!may_strike()) {
    return;
  }
  Fault& act = acts_[index];
  act.at_ms = to_ms(world_.now());
  if (strikes_one_call(act)) {
    struck_calls_[index] = std::make_shared<StruckCall>(act, call, world_);
    act.hosts = {call.caller};
  } else if (act.peers.empty() && (on(act, call.callee) || on(act, call.caller))) {
    const bool is_caller =
        on(act, call.caller) && (act.at_call->prefers_caller || !on(act, call.callee));
    act.hosts = {is_caller ? call.caller : call.callee};
  }
  act.at_call->callers = {call.caller};
  act.at_call->callees = {call.callee};
  strike(index);
  if (shape_of(act.kind).lasts) {
    world_.at(to_time(act.at_ms + act.for_ms), [this, index] { end(index); });
  }
}

bool Nemesis::has_made(simnet::EndId end) const {
  return std::ranges::any_of(struck_calls_,
                             [end](const auto& call) { return call.second->sends_from(end); });
}

void Nemesis::leads(const std::string& host) { aim(aim_.leads(host)); }

// Only the first of the fault's hosts that reaches the probe is struck.
void Nemesis::reached(std::string_view probe, const std::string& host) {
  const std::set<std::size_t> watching = watching_;
  for (const std::size_t index : watching) {
    Fault& act = acts_[index];
    if (act.name == probe && on(act, host)) {
      watching_.erase(index);
      act.hosts = {host};
      strike(index);
    }
  }
}

// The strike is always a later event, because the caller may still be in the middle of making this
// host the leader.
void Nemesis::aim(const Aim::Targets& targets) {
  for (const Aim::Target& target : targets) {
    if (!released_) {
      const auto after = std::chrono::milliseconds(plan_.faults[target.fault].after_ms);
      world_.at(world_.now() + after, [this, target] { strike_leader(target); });
    }
  }
}

void Nemesis::strike_leader(const Aim::Target& target) {
  const Fault& planned = plan_.faults[target.fault];
  if (planned.joins == 0 && !released_) {
    for (const std::size_t before : std::exchange(aimed_, {})) {
      end(before);
    }
  }
  aimed_.push_back(target.fault);
  Fault& act = acts_[target.fault];
  act = aimed_at(planned, target.leader, to_ms(world_.now()));
  strike(target.fault);
  world_.at(to_time(act.at_ms + act.for_ms), [this, i = target.fault] {
    end(i);
    aim(aim_.ended(i));
  });
}

void Nemesis::strike(std::size_t index) {
  if (!may_strike()) {
    return;
  }
  const Fault& fault = acts_[index];
  ++struck_[plan_.faults[index].kind];
  if (observer_) {
    observer_(fault, true);
  }
  Spell& spell = spells_[index] = {.from = world_.now()};
  if (needs_process(fault.kind)) {
    spell.has_target = std::ranges::any_of(
        fault.hosts, [this](const std::string& name) { return world_.find(name)->up(); });
  } else if (needs_use(fault.kind)) {
    spell.uses_before = uses_of_target(fault);
  }
  if (cuts_power(fault.kind)) {
    cuts_before_[index] = cuts_on(fault.hosts);
  }
  if (shape_of(fault.kind).lasts) {
    active_.insert(index);
  }
  for (simnet::LinkRule& rule : link_rules(fault, world_)) {
    rules_[index].push_back(world_.network().add_rule(std::move(rule)));
  }
  if (!fault.calls.empty()) {
    calls_.try_emplace(index, fault, world_);
  }
  if (fault.kind == Kind::reset || fault.kind == Kind::half_open) {
    spell.has_target = break_connections(fault, world_) > 0;
  }
  spoil_names(fault, world_, true);
  for (const std::string& name : fault.hosts) {
    strike(fault, *world_.find(name));
  }
}

void Nemesis::strike(const Fault& fault, simnet::Host& host) {
  const simnet::Time back = to_time(fault.at_ms + fault.for_ms);
  if (loses_unsynced(fault)) {
    host.set_loses_unsynced(true);
  }
  switch (fault.kind) {
    case Kind::crash:
      host.stop_until(simnet::StopKind::process, back);
      break;
    case Kind::restart:
      host.terminate(back);
      break;
    case Kind::disk_loss:
      host.lose_disk();
      [[fallthrough]];
    case Kind::power_loss:
      host.stop_until(simnet::StopKind::power, back);
      break;
    case Kind::power_cut:
    case Kind::power_cut_when:
      host.disk().cut_power_after(static_cast<std::uint64_t>(fault.value));
      break;
    case Kind::pause:
      host.pause();
      break;
    case Kind::kill_process:
      host.strike_process(simnet::ProcessFault::kill, static_cast<std::uint64_t>(fault.value));
      break;
    case Kind::pause_process:
      host.strike_process(simnet::ProcessFault::pause, static_cast<std::uint64_t>(fault.value));
      break;
    case Kind::clock_jump:
      host.clock().jump_wall(std::chrono::milliseconds(fault.value));
      break;
    case Kind::setting:
      host.set(fault.name, fault.value);
      break;
    default:
      if (Knobs::turns(fault.kind)) {
        knobs_.turn(host, fault.kind, under_way_on(host.name()));
      }
      break;
  }
}

void Nemesis::end(std::size_t index) {
  watching_.erase(index);
  if (active_.erase(index) == 0) {
    return;
  }
  const Fault& fault = acts_[index];
  Spell& spell = spells_[index];
  spell.until = world_.now();
  spell.is_cut_short =
      released_ && !acts_once(fault) && world_.now() < to_time(fault.at_ms + fault.for_ms);
  if (needs_use(fault.kind)) {
    spell.has_target = uses_of_target(fault) > spell.uses_before;
  }
  if (observer_) {
    observer_(fault, false);
  }
  for (const simnet::Network::RuleId rule : rules_[index]) {
    world_.network().remove_rule(rule);
  }
  if (!fault.calls.empty()) {
    calls_.at(index).end();
  }
  if (strikes_one_call(fault)) {
    struck_calls_.at(index)->end();
  }
  spoil_names(fault, world_, false);
  for (const std::string& name : fault.hosts) {
    end(fault, *world_.find(name));
  }
}

void Nemesis::end(const Fault& fault, simnet::Host& host) {
  if (loses_unsynced(fault)) {
    host.set_loses_unsynced(std::ranges::any_of(
        under_way_on(host.name()), [](const Fault* other) { return loses_unsynced(*other); }));
  }
  if (fault.kind == Kind::pause) {
    host.resume();
  } else if (fault.kind == Kind::pause_process) {
    host.strike_process(simnet::ProcessFault::resume, static_cast<std::uint64_t>(fault.value));
  } else if (Knobs::turns(fault.kind)) {
    knobs_.turn(host, fault.kind, under_way_on(host.name()));
  } else if (cuts_power(fault.kind) && !any_cut_on(host.name())) {
    host.disk().disarm_power_cut();
  } else if (fault.kind == Kind::setting) {
    const Fault* other = still_active(fault, host.name());
    other != nullptr ? host.set(fault.name, other->value) : host.unset(fault.name);
  }
}

UnderWay Nemesis::under_way_on(const std::string& host) const {
  UnderWay result;
  for (const std::size_t index : active_) {
    if (on(acts_[index], host)) {
      result.push_back(&acts_[index]);
    }
  }
  return result;
}

bool Nemesis::any_cut_on(const std::string& host) const {
  return std::ranges::any_of(under_way_on(host),
                             [](const Fault* fault) { return cuts_power(fault->kind); });
}

const Fault* Nemesis::still_active(const Fault& ended, const std::string& host) const {
  const UnderWay under_way = under_way_on(host);
  const auto latest = std::find_if(under_way.rbegin(), under_way.rend(), [&](const Fault* fault) {
    return fault->kind == ended.kind && fault->name == ended.name;
  });
  return latest != under_way.rend() ? *latest : nullptr;
}

bool Nemesis::excuses_stop(const std::string& host, simnet::Time at) const {
  return std::any_of(spells_.begin(), spells_.end(), [&](const auto& entry) {
    const auto& [index, spell] = entry;
    const Fault& fault = acts_[index];
    const Stops stops = stops_of(fault.kind);
    return stops != Stops::never && on(fault, host) && at >= spell.from &&
           (stops == Stops::from_then_on || at <= spell.until);
  });
}

std::set<std::string> Nemesis::awaited() const {
  std::set<std::string> probes;
  for (const Fault& fault : plan_.faults) {
    if (fault.kind == Kind::power_cut_when) {
      probes.insert(fault.name);
    }
  }
  return probes;
}

std::uint64_t Nemesis::cuts_on(const std::vector<std::string>& hosts) const {
  std::uint64_t cuts = 0;
  for (const std::string& host : hosts) {
    cuts += world_.find(host)->disk().stats().power_cuts;
  }
  return cuts;
}

bool Nemesis::has_struck(std::size_t index) const {
  const auto armed = cuts_before_.find(index);
  const auto calls = calls_.find(index);
  return spells_.contains(index) && (calls == calls_.end() || calls->second.failures() > 0) &&
         (armed == cuts_before_.end() || cuts_on(acts_[index].hosts) > armed->second);
}

std::vector<Fault> Nemesis::idle() const {
  std::vector<Fault> result;
  for (std::size_t i = 0; i < plan_.faults.size(); ++i) {
    if (!has_struck(i)) {
      result.push_back(plan_.faults[i]);
    }
  }
  return result;
}

bool Nemesis::excuses_loss(const std::string& host, const Standing& standing) const {
  return std::ranges::any_of(spells_, [&](const auto& entry) {
    const Fault& fault = acts_[entry.first];
    return on(fault, host) && !excuse(fault, standing).empty();
  });
}

void Nemesis::for_each_spell(
    const std::function<void(const Fault&, simnet::Time from, simnet::Time until)>& visit) const {
  for (const auto& [index, spell] : spells_) {
    const Fault& fault = acts_[index];
    visit(fault, spell.from, shape_of(fault.kind).lasts ? spell.until : spell.from);
  }
}

simnet::Time Nemesis::last_end() const {
  simnet::Time last{};
  for_each_spell(
      [&](const Fault&, simnet::Time, simnet::Time until) { last = std::max(last, until); });
  return last;
}

void Nemesis::release() {
  released_ = true;
  watching_.clear();
  end_active();
}

void Nemesis::pause_until(simnet::Time time) {
  paused_until_ = time;
  end_active();
}

void Nemesis::end_active() {
  const std::set<std::size_t> active = active_;
  for (const std::size_t index : active) {
    end(index);
  }
}

void Nemesis::heal() {
  release();
  for (const auto& host : world_.hosts()) {
    host->boot();
  }
}

}  // namespace faults
