// What the first run of a project shows, and what follows from that for all other runs.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "properties/engine/trace/blind_spot.h"
#include "traces/compose/database_tls.h"
#include "traces/trial/run.h"

namespace compose {

// By service: the system calls that one of its machines has made before the first client starts.
using StartUpCalls = std::map<std::string, std::uint64_t>;

// What a run without faults tells about all others.
struct Observed {
  bool is_first_run = true;  // later runs go on from its start-up, and so see this object too
  std::optional<simnet::Time> setup = {}, first_client = {}, last_client = {};
  std::string cannot_start = {};  // an error of the file
  std::string check_error = {};   // the same, of its checks or tables
  std::optional<trial::Violation> crash_loop = {};
  traces::BlindSpots of_workload = {};
  Words failed_servers = {};  // that are not started again
  std::set<std::string> assertions = {};
  bool has_seen_a_charge = false;
  bool has_judged_all_charges = false;
  TlsLinks encrypted_links = {};
  TlsLinks needed_tls = {};
  StartUpCalls start_up_calls = {};
  std::string awaited = {};  // what a service has last waited for, in words
  bool has_run_templates = false;
  std::set<std::string> outside_names = {};       // that services have asked for
  std::set<std::string> unknown_parameters = {};  // as in BankWatch
  // Called when a server fails. `lines`: its last ones, if it is not started again.
  std::function<void(const std::string& what, const std::string& lines)> on_failure;
};

// What that run has decided for the others.
struct ScenePlan {
  std::set<std::string> expected;  // situations
  bool awaits_setup = false;       // faults begin with antithesis_setup
  simnet::Time faults_from;        // otherwise
  TlsLinks declined_tls = {};
};

}  // namespace compose
