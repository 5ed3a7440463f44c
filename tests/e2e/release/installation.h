// What an operator makes before the first start: deployment, secrets and certificates. The programs
// that make them run as guests, so the files are the same every time.
#pragma once

#include "simnet/guests/program.h"

namespace release {

using Files = std::map<std::string, std::string>;  // contents, by path

inline constexpr const char* kDeployment = "/lottery/deployment.json";
inline constexpr const char* kOperators = "operators";

// Files of the program.
struct Releases {
  std::string earlier;  // with which the servers begin; empty: there is no upgrade
  std::string later;
};

struct Installation {
  // Errors: std::runtime_error with what a program has printed.
  explicit Installation(const Releases& releases);

  std::map<std::string, std::string> roles;  // by server
  std::map<std::string, Files> files;        // that each server gets, and the operators
  Files stranger;  // those of the operators, but the authority has not signed his certificate
};

// Those below `folder`, which ends with "/".
Files files_of(simnet::Host& host, const std::string& folder);

struct Ended {
  std::optional<int> code;  // null: it has died, or still runs after two minutes
  std::string printed;
};
// Lets the world run until the program has ended on that host.
Ended run_on(simnet::Host& host, guests::Program program);

}  // namespace release
