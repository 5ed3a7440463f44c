// S40: until a fault strikes, the waiting room is fair and wastes nothing. No place is given twice.
// Users get in in the order in which they came: somebody passes others only while there is room for
// them, too. Nobody waits while there is room. The shares of the edges add up to the limit at most,
// and to most of it once a planner has had time to share it out.
//
// Oracle: the true times at which users first asked and last asked, and the shares that the edges
// were given. Blind: the order between users of different edges.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "properties/evidence/before_faults.h"
#include "system/lottery/protocol/duty_events.h"

namespace properties {

class Turns final : public BeforeFaults {
 private:
  struct Asked {
    simnet::Time came;
    simnet::Time last;
  };
  struct Edge {
    std::map<std::string, Asked> waiting;
    std::map<std::string, simnet::Time> admitted;
    std::int64_t share = 0;
    std::optional<simnet::Time> shared_at;
    std::int64_t room = 0;  // in ten thousandths of a user
    simnet::Time room_at;
  };

  void judge(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void on_asked(simnet::Time at, const std::string& name, const std::string& user, bool gets_in);
  void on_share(simnet::Time at, const lottery::ShareTaken& taken);
  std::int64_t share_of(const Edge& edge, simnet::Time at) const;
  void make_room(Edge& edge, simnet::Time at) const;

  std::map<std::string, Edge> edges_;
  std::map<std::string, simnet::Time> came_;  // of the users who wait, at whichever edge
  std::int64_t limit_ = 0;
};

}  // namespace properties
