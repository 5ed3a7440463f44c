// What a scene sees of its universe: the simulated world, and the ways to add machines and to
// report.
#pragma once

#include <functional>
#include <initializer_list>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "faults/atlas.h"
#include "faults/input.h"
#include "simnet/world.h"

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

  bool takes(faults::Kind kind) const;
};

// A property that does not hold.
struct Violation {
  simnet::Time at;
  std::string property;
  std::string what;
  std::vector<std::string> names;
};

// Something that a machine reported.
struct Told {
  simnet::Time at;
  simnet::HostId host = 0;
  std::string what;
  faults::Json fields = {};  // not null: `what` is the name of an event with these members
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
  // The same for an event with a name, such as "vote.counted", and members. Trial::narration turns
  // it into words and tables.
  void happened(const simnet::Host& host, std::string name, const faults::Json& fields);
  // Reports that a property does not hold. `property` says what should be, such as "everybody votes
  // once", and `what` what is wrong, such as "ada has voted twice". The story shows the events and
  // messages in which one of `names` occurs, and those of hosts that `what` names.
  void violated(std::string property, std::string what, std::vector<std::string> names = {});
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

  // The run ends within a virtual second, with Scene::end().
  void finish() { is_finished_ = true; }

  // For whoever carries the run out.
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

 private:
  simnet::World& world_;
  std::map<std::string, Machine> machines_;
  std::vector<Violation> violations_;
  std::map<std::string, std::uint64_t> situations_;
  std::function<void(const Told&)> observer_;
  std::function<void(const std::string&)> leads_;
  std::function<void(simnet::Time)> violated_;
  std::function<void(std::string_view)> reached_;
  std::function<void(std::uint64_t)> on_state_;
  bool holds_faults_ = false;
  bool is_finished_ = false;
};

}  // namespace trial
