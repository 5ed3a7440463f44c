// One universe: a scenario, a seed, a plan and a workload, run to its end under every property. Two
// runs with the same four give the same digest.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "faults/nemesis.h"
#include "faults/plan.h"
#include "faults/swarm.h"
#include "properties/lottery/draws/draw_record.h"
#include "properties/lottery/oracle.h"
#include "properties/lottery/universe/abstract_states.h"
#include "properties/lottery/universe/command_counts.h"
#include "properties/lottery/universe/cost.h"
#include "properties/lottery/universe/machines.h"
#include "properties/lottery/universe/probes.h"
#include "properties/lottery/universe/scenario.h"
#include "properties/lottery/universe/standstill.h"
#include "properties/lottery/universe/struck_world.h"
#include "properties/lottery/universe/watcher.h"
#include "properties/lottery/universe/workload.h"
#include "simnet/env/sim_env.h"
#include "simnet/world.h"
#include "system/lottery/simulated/client/overheard.h"
#include "system/lottery/deployment/start.h"

namespace lottery {
class Client;
class ScriptedStaff;
}  // namespace lottery

namespace properties {

enum class Verdict {
  holds,
  safety_violated,
  liveness_violated,
  aborted,      // a process of the system under test ended itself
  interrupted,  // stopped by the caller; all checks until then held
};

struct Progress {
  simnet::Time now;
  simnet::Time expected_end;
  std::uint64_t events = 0;
  bool unsafe = false;  // a safety property is violated
};

struct PropertyResult {
  std::string id;
  std::string statement;
  std::uint64_t checks = 0;
  std::vector<Violation> violations;
  bool applies = true;  // false: this universe gave it nothing to judge
};

struct Report {
  Verdict verdict = Verdict::holds;
  std::uint64_t digest = 0;
  std::vector<simnet::Digest::Checkpoint> checkpoints;
  std::uint64_t events = 0;
  simnet::Time end;
  bool whole = true;     // not stopped by the caller before its end
  bool settled = false;  // everything came to rest within the grace period
  Tally tally;
  std::map<faults::Kind, std::uint64_t> faults;
  std::vector<faults::Fault> idle;  // of the plan, that never struck
  std::vector<faults::Outcome> outcomes;  // for each fault of the plan
  simnet::WorldStatistics hosts;
  simnet::NetworkStatistics network;
  std::vector<PropertyResult> properties;
  std::vector<simnet::Abort> aborts;  // exceptions nobody caught
  // Processes that stopped themselves although no fault of their disk explains it. This is a
  // defect.
  std::vector<simnet::Abort> fail_stops;
  std::uint64_t excused_stops = 0;  // those that a disk fault explains
  std::uint64_t unreadable = 0;     // events at which the books could not be read and compared
  std::map<std::string, std::uint64_t> emitted;  // events of the services by name
  std::map<std::string, std::uint64_t> served;   // users' requests by the app server that answered
  Pulse pulse;                                   // what users asked for and got, by second
  std::uint64_t phones = 0;                      // that have the page open
  // The longest time between the first and the last phone that showed an announcement.
  simnet::Duration slowest_news{};
  simnet::Time last_fault;               // when the last fault ended
  std::uint64_t users = 0;               // of the workload
  std::uint64_t intents = 0;             // of all users; `tally` counts those begun
  std::uint64_t double_presses = 0;      // requests sent a second time by impatient users
  std::uint64_t retries = 0;             // requests repeated because the outcome was unknown
  Cost cost;                             // without the final check of the disks
  ProbeCounts probes;                    // rare situations, without the final check
  std::vector<DrawRecord> draw_records;  // only after Universe::keep_draw_records()
  // At the first violation of safety, if the universe was watched; or at the end, if it did not
  // come to rest.
  std::vector<PendingWait> waits;
};

// The plan that the seed draws for the scenario.
faults::Plan draw_plan(const Scenario& scenario, std::uint64_t seed);
// Its two steps: what the swarm draws from, and adding the faults that the scenario names.
faults::Swarm swarm_of(const Scenario& scenario, std::uint64_t seed);
faults::Plan with_own_faults(const Scenario& scenario, faults::Plan plan);

class Universe {
 public:
  Universe(const Scenario& scenario, std::uint64_t seed, faults::Plan plan, Workload workload);
  ~Universe();

  // `keep_going` is called every virtual second, and more often when many events happen. The run
  // ends early when it returns false.
  Report run(const std::function<bool(const Progress&)>& keep_going);

  // A scripted run can also be made step by step. run() then ends the faults at once, and finishes
  // it. Such a run does not wait for draws whose numbers are not due yet. REQUIRES of what is
  // added: its time is in the future. run_until() asks `is_reached` every `interval`, and returns
  // false if it is not true by `limit`.
  bool run_until(const std::function<bool()>& is_reached, simnet::Duration interval,
                 simnet::Time limit);
  void add_user(User user);
  void add_intent(const std::string& user, lottery::Intent intent);
  void add_step(lottery::StaffStep step);
  const Workload& workload() const { return workload_; }
  bool is_staff_busy() const { return script_.done < script_.steps.size(); }
  // What is not finished yet; empty when the run is idle.
  std::string unfinished() const;

  // Records every event and every random choice of the run. REQUIRES: before run().
  void record();
  simnet::Recording recording() const;

  // Puts the public records of the draws into the report. REQUIRES: before run().
  void keep_draw_records() { keeps_draw_records_ = true; }

  // Fixes the values of these random choices. REQUIRES: before run().
  void replay(const std::vector<simnet::Tape::Entry>& tape) { world_.tape().replay(tape); }
  // Other random choices from now on (simnet/tape.h).
  void turn(std::uint64_t future) { world_.tape().turn(future); }
  // The number of these choices that the run has not reached.
  std::size_t unmatched() const { return world_.tape().unmatched(); }
  // `watcher` outlives the universe. REQUIRES: before run().
  void watch(Watcher& watcher);
  // Reports each probe that a host hits, and each abstract state. REQUIRES: before run().
  void cover(std::function<void(std::string_view)> on_probe,
             std::function<void(std::uint64_t)> on_state);
  const std::vector<std::unique_ptr<simnet::Host>>& hosts() const { return world_.hosts(); }
  const std::vector<lottery::Site>& sites() const { return deployment_.sites; }
  std::vector<PendingWait> waits() const { return pending_waits(envs_); }

  std::vector<std::string> host_names() const;
  // For tools that pause the run (World::set_between).
  simnet::World& world() { return world_; }
  faults::Nemesis& nemesis() { return nemesis_; }
  // The connection of this replica to its ledger database. Null: it has none now.
  store::Database* books_of(const std::string& host);
  // `last` is called after the last event, before the final check stops the hosts.
  void before_the_end(std::function<void()> last) { before_the_end_ = std::move(last); }

 private:
  class Running;

  // These are in universe_hosts.cc.
  void add_servers();
  void add_clients();
  void start_client(simnet::Host& host, std::size_t user);
  void add_staff();
  void add_phones();
  void add_curious();
  void add_players();
  void add_inspector();
  void add_drill();
  void start_ledgers();
  void watch_drops(simnet::Host& host);
  std::shared_ptr<void> start_server(simnet::Host& host, env::Env& env, const lottery::Site& site);
  void set_links();
  simnet::Host::Program client(simnet::Host& host, std::size_t number);
  simnet::Host::Program phones(simnet::Host& host, std::size_t number);
  std::vector<traffic::Target> edges_for(const simnet::Host& host) const;
  std::vector<std::string> draw_names() const;

  env::Env& make_env(simnet::Host& host);
  bool advance(simnet::Time until, const std::function<bool(const Progress&)>& keep_going);
  std::size_t replicas_behind() const;
  std::int64_t most_clocks_us() const;  // see MostClocks
  Cost cost();
  bool awaits(const Draw& draw) const;
  bool unsafe() const;
  bool faultless() const;
  bool judges(const Property& property) const;
  void notice_violation();
  void listen_to_probes();
  void judge_the_end(bool healed);
  Report report(bool interrupted);

  const Scenario scenario_;
  const faults::Standing standing_ = scenario_.swarm_targets().as_minority;
  Workload workload_;
  lottery::StaffScript script_{workload_.steps};
  std::weak_ptr<lottery::ScriptedStaff> staff_;
  std::map<std::string, std::weak_ptr<lottery::Client>> clients_;  // by user
  const lottery::Deployment deployment_;
  lottery::Deployment without_provider_;  // see Scenario::provider_from_s
  lottery::Deployment with_copies_ = deployment_;  // see kFolderMoved
  probe::Counts probes_;
  Watcher* watcher_ = nullptr;
  std::function<void()> before_the_end_ = [] {};
  simnet::Journal journal_;
  simnet::World world_;
  SimulatedMachines machines_;
  Oracle oracle_;
  std::vector<std::unique_ptr<sim_env::SimEnv>> envs_;
  std::vector<simnet::Host*> voters_;  // of the ledger
  std::set<std::string> voteless_;     // replicas that may not vote until their logs are whole
  std::set<std::string> done_;
  lottery::Overheard overheard_;
  std::map<std::string_view, std::uint64_t> emitted_;
  std::map<std::string, std::uint64_t> served_;
  std::map<std::int64_t, std::uint64_t> disk_losses_;  // by replica
  // By host: the incarnation that has opened them.
  std::map<std::string, std::pair<std::uint32_t, store::Database*>> books_;
  std::int64_t audited_ = 0;  // notifications in the auditor's journal
  CommandCounts commands_;
  std::function<void(std::string_view)> on_probe_;
  std::optional<AbstractStates> states_;
  std::uint64_t double_presses_ = 0;
  std::uint64_t retries_ = 0;
  std::uint64_t sqlite_steps_before_ = 0;  // of this process
  faults::Nemesis nemesis_;
  StruckWorld outside_;
  // Such a ledger must refuse to begin, so nothing ever comes to rest.
  const bool has_old_records_ = scenario_.drill() == lottery::DrillKind::old_records;
  bool awaits_old_records_ = has_old_records_;
  bool has_started_ = false;
  bool is_stepped_ = false;
  bool settled_ = false;
  bool keeps_draw_records_ = false;
  std::vector<DrawRecord> draw_records_;
  std::vector<PendingWait> waits_;
  bool violated_ = false;  // and the watcher knows
};

}  // namespace properties
