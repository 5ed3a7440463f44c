// The options that say where a lottery in several processes is described.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

#include "system/serve/plan.h"

namespace cli {

struct ClusterFiles {
  std::string deployment;  // empty: not given
  std::string keys;        // empty: the folder `keys` beside that file

  std::string keys_folder() const;
};

// Adds --deployment and --keys, and returns the first.
CLI::Option* add_cluster_files(CLI::App& command, ClusterFiles& files);

// Errors: serve::StartError.
serve::Plan plan_of(const ClusterFiles& files, const std::vector<std::string>& here);

}  // namespace cli
