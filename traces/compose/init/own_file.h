// Writes the text of compose.drawproof.yaml.
#pragma once

#include "traces/compose/init/front_door.h"
#include "traces/compose/init/scripts.h"

namespace compose {

struct Proposal {
  FrontDoor front_door;
  std::string client_name;
  std::optional<Script> script;
  // Where this machine has the program of the script. Empty: it lacks it.
  std::filesystem::path program = {};
  std::chrono::seconds date{};
};

// False: it has clients of its own, whose meaning must not change.
bool needs_clients(const Project& project);

std::string own_file_text(const Project& project, const Proposal& proposal);

}  // namespace compose
