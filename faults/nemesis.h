// Runs a plan against a world: each fault strikes at its time and ends after its duration. heal()
// ends all faults that are still active.
//
// Overlaps: a host that is down or paused by two faults comes back when the last of them ends. Of
// two settings with the same name, or two power cuts, the later one applies from its start. When a
// setting ends, the latest one that is still active applies again. All other faults add up
// (knobs.h, simnet/link.h). Once an aimed fault has struck, it is treated like the fault on named
// hosts that it has become.
//
// Limits: clock jumps and the damage from write faults are never undone. A power cut that was
// replaced by a later one is not armed again.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string_view>
#include <utility>

#include "faults/aim.h"
#include "faults/atlas.h"
#include "faults/calls.h"
#include "faults/knobs.h"
#include "faults/plan.h"
#include "faults/triggers.h"
#include "simnet/world.h"

namespace faults {

class StruckCall;

// What has become of a fault of the plan. A later value means more of its effect.
enum class Outcome : std::uint8_t {
  never_struck,  // its time, call or probe has not come
  no_effect,     // it has met nothing, such as a partition between hosts that were silent
  cut_short,     // all faults have ended before its time was over
  took_effect,
};

class Nemesis {
 public:
  // REQUIRES: every host of the plan exists in the world. The nemesis lives as long as the world
  // runs.
  Nemesis(simnet::World& world, Plan plan);

  // Schedules the whole plan. Call once, at time zero.
  void start();
  // The same, but the faults with `at_call` whose time is `armed_ms` wait for their calls at once,
  // without an event.
  void start(std::int64_t armed_ms);
  // REQUIRES: the plan has been empty so far. Call start() again afterwards.
  void set_plan(Plan plan);
  // Makes room for add(). REQUIRES: before start().
  void reserve(std::size_t faults);
  // Appends a fault to the plan of a run that is under way, and returns its index. REQUIRES: there
  // is room, and its time is not past.
  std::size_t add(Fault fault);
  // Ends a fault that has struck at the present time, which the plan then has as its end.
  void end_now(std::size_t index);
  // The run goes on exactly as if the plan lacked this fault. REQUIRES: after start(), and no event
  // of the fault's time or later has run.
  void withdraw(std::size_t index);
  // Ends all active faults. No fault strikes afterwards.
  void release();
  // Does the same and boots every host that is down.
  void heal();
  // Ends all active faults, and leaves out those that would strike before `time`. A later call
  // replaces that time. REQUIRES: not called from a task of a host.
  void pause_until(simnet::Time time);

  // Call this when `host` becomes leader. Without it, aimed faults never strike.
  void leads(const std::string& host);
  // The probes that faults of the plan wait for.
  std::set<std::string> awaited() const;
  // Call this when the system reaches `probe` while a task of `host` runs. Without it, faults that
  // wait for a probe never strike.
  void reached(std::string_view probe, const std::string& host);
  // Call this for each call between two hosts, at both of its moments. Without it, faults with
  // `at_call` never strike.
  void passes(const PassingCall& call);
  // Whether a fault has made the connection with this end, to repeat a request.
  bool has_made(simnet::EndId end) const;

  // Called when a fault strikes (`strikes` is true) and when a fault with a duration ends (false).
  using Observer = std::function<void(const Fault&, bool strikes)>;
  void set_observer(Observer observer) { observer_ = std::move(observer); }

  // The index in the plan of a fault that the observer is given.
  std::size_t index_of(const Fault& observed) const {
    return static_cast<std::size_t>(&observed - acts_.data());
  }

  const Plan& plan() const { return plan_; }
  // How many faults of each kind have struck.
  const std::map<Kind, std::uint64_t>& struck() const { return struck_; }
  // The faults of the plan that have struck nobody. A power cut strikes when the power goes, not
  // when it is armed, and a fault that names calls when one of them fails.
  std::vector<Fault> idle() const;
  // One for each fault of the plan. REQUIRES: after release().
  std::vector<Outcome> outcomes() const;
  // When the last fault that has struck ended; the start of the universe when none has. REQUIRES:
  // after release().
  simnet::Time last_end() const;
  // Calls `visit` with each fault that has struck and the time for which it lasted. REQUIRES: after
  // release().
  void for_each_spell(
      const std::function<void(const Fault&, simnet::Time from, simnet::Time until)>& visit) const;
  // Whether a fault has struck `host` that a host of this standing need not survive.
  bool excuses_loss(const std::string& host, const Standing& standing) const;

  // Whether a process on `host` was right to stop itself at the time `at`: a fault made its disk
  // calls fail or return other data than it had written.
  bool excuses_stop(const std::string& host, simnet::Time at) const;

 private:
  struct Spell {
    simnet::Time from;
    simnet::Time until = simnet::Time::max();
    bool has_target = true;  // a process or a connection, if it needs one
    bool is_cut_short = false;
    std::uint64_t uses_before = 0;
  };

  void schedule(std::size_t index, std::int64_t at_ms, std::function<void()> action);
  void schedule_start(std::size_t index, std::int64_t armed_ms);
  void schedule_end(std::size_t index);
  void wait_for_trigger(std::size_t index, bool at_once);
  void strike_at_trigger(std::size_t index);
  void strike_at_call(std::size_t index, const PassingCall& call);
  bool may_strike() const { return !released_ && world_.now() >= paused_until_; }
  void end_active();
  void aim(const Aim::Targets& targets);
  void strike_leader(const Aim::Target& target);
  void strike(std::size_t index);
  void strike(const Fault& fault, simnet::Host& host);
  void end(std::size_t index);
  void end(const Fault& fault, simnet::Host& host);
  // The active faults of `host`, in plan order.
  UnderWay under_way_on(const std::string& host) const;
  bool any_cut_on(const std::string& host) const;
  // How often the power of these hosts was cut inside a disk call so far.
  std::uint64_t cuts_on(const std::vector<std::string>& hosts) const;
  // The calls of the disks that it strikes, or the reads of its setting.
  std::uint64_t uses_of_target(const Fault& fault) const;
  bool has_struck(std::size_t index) const;
  bool has_met_something(std::size_t index) const;
  Outcome outcome_of(std::size_t index) const;
  // The latest active fault on `host` with the same kind and setting as `ended`, or null.
  const Fault* still_active(const Fault& ended, const std::string& host) const;

  simnet::World& world_;
  Plan plan_;
  std::vector<Fault> acts_;  // the plan's faults; an aimed one is replaced when it strikes
  std::map<std::size_t, std::vector<simnet::Task*>> scheduled_;  // valid until a fault's time
  Aim aim_;
  std::vector<std::size_t> aimed_;                    // the aimed faults that the next one will end
  std::set<std::size_t> watching_;                    // faults that wait for their probe
  std::map<std::size_t, std::uint64_t> cuts_before_;  // of power, when a power cut was armed
  Knobs knobs_;
  Observer observer_;
  bool released_ = false;
  simnet::Time paused_until_{};
  std::map<Kind, std::uint64_t> struck_;
  std::map<std::size_t, Spell> spells_;
  std::set<std::size_t> active_;
  std::map<std::size_t, std::vector<simnet::Network::RuleId>> rules_;
  std::map<std::size_t, FailingCalls> calls_;
  std::map<std::size_t, std::shared_ptr<StruckCall>> struck_calls_;
  std::shared_ptr<Triggers> triggers_;  // null: no fault has one
};

}  // namespace faults
