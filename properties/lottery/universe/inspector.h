// A tool inside the lottery's network that is partly broken. It asks the replicas and app servers
// what the operators' commands ask, and sends them malformed calls, frames and Raft messages. None
// of that may change anything. S59 judges the answers.
#pragma once

#include <memory>

#include "system/lottery/deployment/sites.h"

namespace properties {

inline constexpr const char* kInspectorHost = "inspector";

// The returned object is the process's root. Ownership: `env` and `sites` outlive it.
std::shared_ptr<void> start_inspector(env::Env& env, const std::vector<lottery::Site>& sites);

}  // namespace properties
