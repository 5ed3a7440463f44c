// The state of one replica of a service during a run.
#pragma once

#include <list>

#include "traces/compose/crash_loop.h"
#include "traces/compose/last_lines.h"
#include "traces/compose/project/project.h"

namespace compose {

// Properties of each project.
inline constexpr const char* kAllStart = "every service starts";
inline constexpr const char* kAllRecover = "every server recovers";
inline constexpr const char* kAllRespond = "every request gets a response";

struct Failure {
  std::string what;       // in words
  std::string signature;  // equal for failures that are one finding
};

struct Replica {
  const Service& service;
  CrashLoop crash_loop;
  simnet::Host* host = nullptr;
  bool may_start = false;
  std::uint64_t starts = 0;
  std::uint64_t restarts = 0;           // after it has ended by itself
  std::optional<int> code = {};         // it has ended for good
  std::optional<Failure> failure = {};  // its latest end with another code than 0
  simnet::Time failed_at = {};
  bool has_given_up = false;  // as a client may after a fault, so nobody waits for it any more
  bool is_run_again = false;  // for a client that does not retry (client_retries.h)
  // Of the present start of its machine.
  std::weak_ptr<std::shared_ptr<guests::Started>> guest = {};
  LastLines lines = {};
  simnet::Time started = {};
  std::uint64_t disk_changes_before = 0;
  bool has_used_network = false;
  std::string unknown_host = {};  // the latest outside name that it has asked for
  bool is_asked_to_end = false;
  bool is_healthy = false;
  bool is_checked = false;
  std::string last_check = {};
  bool runs_hooks = false;
};

using Replicas = std::list<Replica>;

}  // namespace compose
