// What the simulator does for clients and final services that do not retry by themselves: the key
// `retries` of x-drawproof. docs/reference/clients.md has the rules.
#pragma once

#include <functional>
#include <set>

#include "traces/compose/checks/client_requests.h"
#include "traces/compose/repeater.h"
#include "traces/compose/replica.h"
#include "traces/trial/run.h"

namespace compose {

class ClientRetries {
 public:
  // What is known of a run only after its start-up.
  struct Circumstances {
    std::uint64_t seed = 1;
    bool is_serial_run = false;  // whose requests fail as those of another run did
    const ClientRequests* requests = nullptr;
    std::optional<simnet::Time> calm_since = {};  // the end of the faults
  };

  // Ownership: all that is referred to outlives it, and it outlives the guests.
  ClientRetries(trial::Run& run, const Project& project,
                std::function<Circumstances()> circumstances)
      : run_(run), project_(project), circumstances_(std::move(circumstances)) {}

  // Call it when the program has its other tunnels.
  void connect(const Replica& replica, guests::Program& program);
  // Whether it is no finding if this replica fails now.
  bool is_excused(const Replica& replica) const;
  // For one that has just failed. Null: it does not start again.
  std::optional<simnet::Duration> pause_before_restart(Replica& replica) const;
  // Whether it is no finding if it still runs long after the faults.
  bool may_be_stopped(const Replica& replica) const;
  ClientExperience experience_of(const Replica& replica) const;

 private:
  bool may_have_met_a_fault() const;
  bool is_recovery_overdue() const;
  bool may_run_again() const;
  bool awaits_recovery(const Replica& replica, simnet::HostId peer,
                       const Repeater::Failure& failure);
  bool may_repeat(const Replica& replica, const calls::Request& request) const;
  bool awaits_start(const Replica& replica, simnet::HostId peer,
                    const Repeater::Failure& failure) const;
  std::optional<Repeater::Pause> pause_after(const Replica& replica, simnet::HostId peer,
                                             const Repeater::Failure& failure);

  trial::Run& run_;
  const Project& project_;
  const std::function<Circumstances()> circumstances_;
  std::set<std::pair<simnet::HostId, simnet::HostId>> answered_;  // callers and callees
};

}  // namespace compose
