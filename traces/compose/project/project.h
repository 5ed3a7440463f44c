// What a Compose file describes. docs/reference/compose.md has the keys.
#pragma once

#include <chrono>
#include <vector>

#include "faults/fault.h"
#include "properties/engine/trace/blind_spot.h"
#include "properties/linearizability/files/judge.h"
#include "simnet/containers/images/image.h"
#include "simnet/guests/program.h"
#include "system/text/redactor.h"
#include "traces/compose/project/variables.h"

namespace compose {

using Words = std::vector<std::string>;
using Kinds = std::vector<faults::Kind>;

enum class Role { server, client, final };
enum class Condition { started, healthy, completed };
// Who tries again when a request of a client has failed (client_retries.h).
enum class Retries : std::uint8_t { own, requests, restart, none };

inline constexpr std::uint16_t kHttpsPort = 443;

struct Port {
  std::uint16_t inner = 0;
  std::uint16_t published = 0;  // 0: none is named
};

struct HealthCheck {
  Words command;
  simnet::Duration interval = std::chrono::seconds(1);
  simnet::Duration timeout = std::chrono::seconds(30);
};

inline constexpr const char* kTemplatesFolder = "/opt/antithesis/test/v1";

// A program of a test template (composer.h).
struct TestCommand {
  enum class Kind : std::uint8_t {
    first,
    parallel,
    serial,
    singleton,
    anytime,
    eventually,
    finally
  };

  std::string title() const { return template_name + "/" + name; }
  std::string path() const { return std::string(kTemplatesFolder) + "/" + title(); }

  Kind kind = Kind::first;
  std::string template_name;
  std::string name;
};

struct Service {
  const images::Defaults& defaults() const;  // of its image; empty without one
  bool has_outside_name() const;             // an alias such as api.example.com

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
  Kinds faults = {};  // that may be aimed at it
  Words caches = {};  // patterns of the paths whose content no power loss damages
  // Where its name stands first.
  std::string file = {};
  std::uint32_t line = 1;
  std::shared_ptr<const images::Image> image =
      {};  // null: it has a `root`, or this machine's files
  std::string image_name = {};
  Words image_roots = {};  // those of its roots that are not this machine's
  Values sources = {};     // by the target of a named volume or a bind mount, what is mounted there
  std::set<std::string> networks = {};
  std::optional<boost::asio::ip::address_v4> address = {};
  std::vector<Port> ports = {};                    // only read if something needs them
  std::map<std::string, Words> docker_names = {};  // further aliases, by machine
  bool is_in_host_network = false;                 // only a client or a final service
  Retries retries = Retries::own;
  bool has_default_retries = false;  // `own`, but the file does not say so
  std::vector<guests::Started::Command> post_start = {};
  std::vector<TestCommand> test_commands = {};
};

struct History {
  std::string path;  // in each machine
  linearizability::Judging how;
};

// A check, or one of the tables that are compared with serial runs.
struct RowQuery {
  std::string name;
  std::string place;  // in the file
  std::string file = {};
  std::uint32_t line = 1;
  std::string sql = {};       // empty: all of the table `name`
  std::string database = {};  // a service, a machine or a rows::Store::name(); may be empty
  bool is_always = false;
  bool is_suggested = false;  // by `init`
};

inline constexpr std::size_t kMostRowChecks = 100;  // and as many tables

struct MissingImage {
  Words services;
  std::string command;  // that provides it
};

// What x-drawproof lists.
struct SecretNames {
  std::set<std::string> secret;
  std::set<std::string> not_secret;
};

struct Project {
  void add_note(const std::string& text);  // unless it has it
  bool has_row_checks() const { return !checks.empty() || !tables.empty(); }
  bool has_clients_with(Retries retries) const;

  std::string name;
  std::string file;  // the first
  // As in ReadOptions.
  Words more_files = {};
  bool is_for_trace = false;

  std::string written_name = {};  // `name`, or else that of the folder
  std::vector<Service> services = {};
  Kinds faults = {};
  std::optional<std::chrono::seconds> duration = {};
  std::chrono::seconds grace{300};
  std::optional<std::chrono::seconds> date = {};  // null: simnet::kUsualDate
  std::uint64_t seeds_per_boot = 100;             // that share one start-up
  bool has_faults_in_start_up = false;            // then no seeds do
  std::optional<History> history = {};
  bool keeps_database_tls = false;
  std::vector<RowQuery> checks = {};
  std::vector<RowQuery> tables = {};
  simnet::Duration rest = std::chrono::seconds(10);
  std::chrono::seconds linger{3600};
  traces::GapKinds accepted_gaps = {};
  std::set<std::string> unsimulated_keys = {};  // limits of resources, such as mem_limit
  SecretNames secret_names = {};
  Words passwords = {};  // among which that of a database may be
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
  std::set<std::string> stood_in = {};  // secret variables and files whose values are made up
  std::map<std::string, MissingImage> missing_images = {};  // by name
  Words problems = {};                                      // only in a survey
};

// What `all` stands for, unless the file lists other kinds.
Kinds usual_faults();

// A folder that is laid over the real machine, for the services without a root of their own.
inline constexpr const char* kOverlayVariable = "DRAWPROOF_OVERLAY";

struct ReadOptions {
  Words more_files = {};  // each is laid over those before it
  // Of an earlier run: Project::secret_variables, and the digest of each service's image.
  Values stand_ins = {};
  Values image_digests = {};
  bool is_for_trace = false;
  // What is wrong with a service is no error, but goes into Project::problems. The result cannot
  // run.
  bool is_survey = false;
};

// Errors: faults::InputError.
Project read_project(const std::string& file, const Variables::Lookup& outside,
                     const ReadOptions& options = {});

}  // namespace compose
