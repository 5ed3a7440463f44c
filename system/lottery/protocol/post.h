// A request of a simulated user or of staff, as data (routes.h).
#pragma once

#include <string>

namespace lottery {

struct Post {
  std::string path;  // the kPath or kDeskPath of a command
  std::string body;  // a JSON object
  bool operator==(const Post&) const = default;
};

}  // namespace lottery
