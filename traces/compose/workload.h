// What the first run of a project shows about its test: whether the clients change anything, and
// whether something checks that. A project with these gaps can pass without having been tested.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "properties/engine/trace/blind_spot.h"
#include "traces/compose/checks/checks.h"
#include "traces/compose/replica.h"

namespace compose {

struct Workload {
  const Project& project;
  const Replicas& replicas;
  const std::vector<calls::Call>& calls;
  simnet::Time from;  // the start of the first client
  Changes changes;
  bool has_charges = false;
  bool has_changed_a_disk = false;  // a server, since then
  bool checks_itself = false;       // by assertions, test commands or a history
};

// Whether something that can fail looks at what the system has stored.
// `checks_itself`: the project has assertions, test commands or a history.
bool checks_state(const Project& project, const Replicas& replicas, bool checks_itself);

// Of a client that has failed without faults, for a reason that says nothing about the servers.
// Empty: its failure is a finding.
std::string set_up_error_of(const Replica& client, const ClientExperience& met,
                            const trial::Run& run);

// `run`: for Run::cleaned().
traces::BlindSpots blind_spots_of(const Workload& workload, const trial::Run& run);

// The simulation has one network. So this names a call that Docker would not deliver, because the
// two services share none. Empty: there is no such call.
std::string call_across_networks(const Replicas& replicas, const std::vector<calls::Call>& calls);

}  // namespace compose
