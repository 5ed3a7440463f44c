// The files that a service will see, before it runs. Links are followed within its own world, so
// none leads out of an image.
#pragma once

#include "traces/compose/project/project.h"

namespace compose {

using Mounts = std::map<std::string, std::string>;  // as guests::Program::mounts

struct RealPlace {
  std::string path;  // for the service, without links
  std::string real;  // empty: there is no such file
};

// REQUIRES: `path` is absolute.
RealPlace find_real(const Words& roots, const Mounts& mounts, const std::string& path);

// In order. Of several roots, only the first that has the folder counts.
std::set<std::string> names_in_folder(const guests::Program& program, const std::string& folder);

}  // namespace compose
