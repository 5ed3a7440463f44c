// What a scene sees of its universe: the simulated world, and the ways to add machines and to
// report.
#pragma once

#include <functional>
#include <initializer_list>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "faults/atlas.h"
#include "faults/input.h"
#include "simnet/world.h"
#include "system/text/redactor.h"

namespace guests {
struct LockAttempt;
}

namespace trial {

struct Machine {
  std::string name;  // also its name in the network
  simnet::Host::Program program = {};
  bool client = false;  // a machine of a user; clients are struck less often than servers
  std::string region = "here";
  // False: the scene boots it later, and only faults of the network strike it.
  bool boots = true;
  bool spared = false;  // true: of all faults, only those of the network strike it
  // What its disk means to the system, which decides the faults that it must survive.
  faults::Standing standing = {};
  // The only kinds of faults that are aimed at it. Null: any.
  std::optional<std::vector<faults::Kind>> kinds = std::nullopt;
  // A client that judges the end of the run. An explanation does not suspect its calls.
  bool is_final_check = false;
  bool is_provider = false;  // of payments, so a held request reaches it however late it is

  bool takes(faults::Kind kind) const;
};

// A property that does not hold.
struct Violation {
  simnet::Time at;
  std::string property;
  std::string what;
  std::vector<std::string> names;
  std::string signature = {};  // see traces::Verdict
};

// Something that a machine reported.
struct Told {
  simnet::Time at;
  simnet::HostId host = 0;
  std::string what;
  faults::Json fields = {};  // not null: `what` is the name of an event with these members
  std::optional<std::string> printed = {};  // see Run::tell_printed()
};

class Run {
 public:
  explicit Run(simnet::World& world) : world_(world) {}

  simnet::World& world() { return world_; }
  // REQUIRES: called by Trial::begin.
  simnet::Host& add(Machine machine);

  // Adds a line to the story of the run: what `host` does, as a predicate, such as "counts the vote
  // of ada". The digest includes it.
  void tell(const simnet::Host& host, std::string what);
  // The same for a line that a guest has printed, which is cleaned() first.
  void tell_printed(const simnet::Host& host, std::string_view line);
  // The same for an event with a name, such as "vote.counted", and members. Trial::narration turns
  // it into words and tables.
  void happened(const simnet::Host& host, std::string name, const faults::Json& fields);
  // Reports that a property does not hold. `property` says what should be, such as "everybody votes
  // once", and `what` what is wrong, such as "ada has voted twice". The story shows the events and
  // messages in which one of `names` occurs, and those of hosts that `what` names.
  void violated(std::string property, std::string what, std::vector<std::string> names = {});
  // The same, if the scene knows better than the text of `what` which failures are alike.
  void violated_with_signature(std::string property, std::string what, std::string signature);
  // Counts a situation for Trial::sometimes. probe::hit() of system/probe does the same.
  void reached(const std::string& situation);
  // Adds a situation to Trial::sometimes, for a scene that learns of it only while it runs.
  void expects(const std::string& situation);

  // Reports an abstract state, such as the roles of the servers and who is behind. `fuzz` continues
  // from rare ones. Leave out names and exact counts, or every state is new.
  void in_state(std::initializer_list<std::int64_t> state);
  // False: in_state() does nothing in this run, so the state need not be computed.
  bool wants_states() const { return static_cast<bool>(on_state_); }
  // Call this when `host` becomes the leader of a group. Without it, faults that are aimed at
  // leaders never strike.
  void leads(const simnet::Host& host);

  // While they are held, the faults whose time comes are left out. REQUIRES: the first call is made
  // by Trial::begin.
  void hold_faults(bool are_held) { holds_faults_ = are_held; }

  // Ends the active faults, starts the machines that are down, and leaves out the faults before
  // `time`. A later call replaces that time. REQUIRES: not called from a task of a host, nor while
  // the run is starting up.
  void pause_faults_until(simnet::Time time) {
    if (on_pause_) {
      on_pause_(time);
    }
  }

  // True while the run does what several seeds have in common. No fault strikes meanwhile.
  bool is_starting_up() const { return is_starting_up_; }
  // Call this when the start-up could end.
  void ready() { is_ready_ = true; }

  // Whether no fault can have struck so far.
  bool is_before_faults() const { return holds_faults_ || world_.now() < first_fault_at_; }

  // What a guest has written, as reports may show it: one line without colours, control characters
  // and secrets.
  std::string cleaned(std::string_view text) const;
  // Notes that a guest has met a gap of the simulation (guests::Program::on_gap), and tells it.
  void met_gap(const simnet::Host& host, const std::string& gap);
  static constexpr std::chrono::seconds kRecent{5};  // for a gap that may have led to a failure
  // The latest gaps that this host has met in this time, as a clause that begins with "; ". Empty: none.
  std::string gaps_of(const std::string& host, simnet::Time from, simnet::Time until) const;
  // For guests::Program::before_lock, so that the locks of SQLite count as calls.
  using LockObserver =
      std::function<void(const simnet::Host&, const std::shared_ptr<guests::LockAttempt>&)>;
  void tries_lock(const simnet::Host& host, const std::shared_ptr<guests::LockAttempt>& attempt) {
    if (on_lock_) {
      on_lock_(host, attempt);
    }
  }
  // Tells a person who waits for the run what is going on, such as "starting db".
  void announce(const std::string& step) const;

  // The run ends within a virtual second, with Scene::end().
  void finish() { is_finished_ = true; }

  // For whoever carries the run out.
  void set_first_fault(simnet::Time at) { first_fault_at_ = at; }
  void set_starting_up(bool is_starting_up) { is_starting_up_ = is_starting_up; }
  bool is_ready() const { return is_ready_; }
  traces::Redactor& redactor() { return redactor_; }
  void on_announced(std::function<void(const std::string&)> show) { announced_ = std::move(show); }
  bool holds_faults() const { return holds_faults_; }
  bool is_finished() const { return is_finished_; }
  const std::map<std::string, Machine>& machines() const { return machines_; }
  const std::vector<Violation>& violations() const { return violations_; }
  const std::map<std::string, std::uint64_t>& situations() const { return situations_; }
  void on_told(std::function<void(const Told&)> observer) { observer_ = std::move(observer); }
  void on_leads(std::function<void(const std::string&)> observer) { leads_ = std::move(observer); }
  void on_violated(std::function<void(simnet::Time)> observer) { violated_ = std::move(observer); }
  void on_reached(std::function<void(std::string_view)> tell) { reached_ = std::move(tell); }
  void on_state(std::function<void(std::uint64_t)> observer) { on_state_ = std::move(observer); }
  void on_lock(LockObserver observer) { on_lock_ = std::move(observer); }
  void on_pause(std::function<void(simnet::Time)> pause) { on_pause_ = std::move(pause); }

 private:
  struct Gap {
    simnet::Time at;
    std::string host;
    std::string what;
  };

  simnet::World& world_;
  traces::Redactor redactor_;
  std::vector<Gap> gaps_;
  simnet::Time first_fault_at_ = simnet::Time::max();
  std::function<void(const std::string&)> announced_;
  std::map<std::string, Machine> machines_;
  std::vector<Violation> violations_;
  std::map<std::string, std::uint64_t> situations_;
  std::function<void(const Told&)> observer_;
  std::function<void(const std::string&)> leads_;
  std::function<void(simnet::Time)> violated_;
  std::function<void(std::string_view)> reached_;
  std::function<void(std::uint64_t)> on_state_;
  LockObserver on_lock_;
  std::function<void(simnet::Time)> on_pause_;
  bool holds_faults_ = false;
  bool is_finished_ = false;
  bool is_starting_up_ = false;
  bool is_ready_ = false;
};

}  // namespace trial
