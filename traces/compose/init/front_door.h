// Guesses at which service and port the customers of a project arrive.
#pragma once

#include "traces/compose/project/project.h"

namespace compose {

struct FrontDoor {
  const Service* service = nullptr;  // null: the project has no services
  std::uint16_t port = 0;            // 0: it names no port that looks like a web server's

  std::string address() const;  // such as "http://shop:80"
};

// REQUIRES: the project was read as a survey.
FrontDoor front_door_of(const Project& project);

}  // namespace compose
