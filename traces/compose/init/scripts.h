// Finds the scripts of a repository that can play its clients: those for k6 and Locust, Postman's
// collections, and shell scripts that send requests. It only reads their text.
#pragma once

#include <filesystem>

#include "traces/compose/project/project.h"

namespace compose {

struct Script {
  std::string tool;        // as people call it, such as "k6"
  std::string file;        // from the project's folder on
  Words command;           // its first word is the program
  std::string image = {};  // that has the program; empty: none is known
  Values environment = {};
  bool plays_several_users = false;
  bool keeps_its_load = false;  // which may be large, and which no option reduces
  bool calls_localhost = false;
  Words remote_imports = {};  // URLs, which the simulation cannot load
};

// The most promising one first. `address`: of the shop, such as "http://shop:80".
std::vector<Script> find_scripts(const std::filesystem::path& folder, const std::string& address);

}  // namespace compose
