// What a Compose file describes. docs/reference/compose.md has the keys.
#pragma once

#include <chrono>
#include <vector>

#include "faults/fault.h"
#include "properties/linearizability/judge.h"
#include "simnet/guests/program.h"
#include "traces/compose/project/variables.h"
#include "traces/redactor.h"

namespace compose {

using Words = std::vector<std::string>;
using Kinds = std::vector<faults::Kind>;

enum class Role { server, client, final };
enum class Condition { started, healthy, completed };

struct HealthCheck {
  Words command;
  simnet::Duration interval = std::chrono::seconds(1);
  simnet::Duration timeout = std::chrono::seconds(30);
};

struct Service {
  std::string name;
  std::string place;  // in the file
  Words machines;     // one for each replica
  Words aliases = {};
  Role role = Role::server;
  bool is_bank = false;          // whose `program` has only further options
  guests::Program program = {};  // without callbacks
  std::string assertions = guests::kAssertionsPath;
  guests::Restart restart = guests::Restart::never;
  std::uint64_t most_restarts = UINT64_MAX;
  std::optional<HealthCheck> health = {};
  std::map<std::string, Condition> depends_on = {};
  Kinds faults = {};       // that may be aimed at it
  Words caches = {};       // patterns of the paths whose content no power loss damages
  std::uint32_t line = 1;  // of its name in the file
};

struct History {
  std::string path;  // in each machine
  linearizability::Judging how;
};

struct Project {
  std::string name;
  std::string file;
  std::vector<Service> services = {};
  Kinds faults = {};
  std::optional<std::chrono::seconds> duration = {};
  std::chrono::seconds grace{300};
  std::uint64_t seeds_per_boot = 100;   // that share one start-up
  bool has_faults_in_start_up = false;  // then no seeds do
  std::optional<History> history = {};
  // For the aimed search.
  std::optional<std::chrono::seconds> longest_hold = {};
  std::optional<bool> repeats_posts = {};
  Words never_repeated = {};
  std::map<std::string, std::optional<std::string>> variables = {};  // as they came from outside
  Words files = {};                                       // that were read, beside the Compose file
  Words notes = {};                                       // about what is ignored
  std::map<faults::Kind, std::string> named_faults = {};  // with their places in the file
  traces::Redactor redactor = {};                         // of its secrets
  Values secret_variables = {};  // those with a secret, and what a replay can use in their place
  std::set<std::string> stood_in = {};  // secret variables whose values are made up
};

// What `all` stands for, unless the file lists other kinds.
Kinds usual_faults();

// A folder that is laid over the real machine, for the services without a root of their own.
inline constexpr const char* kOverlayVariable = "DRAWPROOF_OVERLAY";

// `stand_ins`: Project::secret_variables of an earlier run. Errors: faults::InputError.
Project read_project(const std::string& file, const Variables::Lookup& outside,
                     const Values& stand_ins = {});

}  // namespace compose
