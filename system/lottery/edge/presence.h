// Which users were here lately, as one edge knows it. The controller adds up what the edges know
// (controller/users_here.h).
//
// Visitors who have not signed in are not counted, and share one server as if they were one user.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "system/env/env.h"
#include "system/lottery/protocol/fleet.h"

namespace lottery {

class Presence {
 public:
  void saw(std::string user, env::Instant now) { seen_[std::move(user)] = now; }
  // Those who were seen within that time. Forgets the others. REQUIRES: nobody will ask for a
  // longer time later.
  std::vector<SeenUser> within(env::Duration time, env::Instant now);

 private:
  std::map<std::string, env::Instant> seen_;
};

}  // namespace lottery
