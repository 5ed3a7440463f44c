// Three servers of Debian's libraft, unmodified, in a simulated world. The library has no threads,
// clock, disk or network of its own. It asks for them through `raft_io`, which this cluster
// provides.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "tests/simnet/subjects/libraft/disk.h"
#include "traces/trial/trial.h"

namespace subject {

inline constexpr int kServers = 3;

// Commands, crashes and cuts of one minute.
std::vector<trial::Step> draw_steps(simnet::Random& random);

class Cluster : public trial::Scene {
 public:
  // `repaired`: a follower acknowledges only what its leader has compared.
  Cluster(trial::Run& run, bool repaired);
  ~Cluster() override;

  void act(const trial::Step& step) override;
  void end() override;

 private:
  friend class Server;

  void propose(const std::string& command);
  void watch_leaders();
  void report_state();
  void tell(const class Server& server, const std::string& what);

  // A choice depends on who makes it and when, not on the choices before. So what is left of a
  // smaller plan happens as before.
  std::int64_t choose(std::uint64_t who, std::int64_t low, std::int64_t high) const {
    const auto now = static_cast<std::uint64_t>(world_.now().time_since_epoch().count());
    return simnet::Random(world_.root_key().child(who).child(now)).between(low, high);
  }

  trial::Run& run_;
  simnet::World& world_;
  const bool repaired_;
  std::vector<std::unique_ptr<class Server>> servers_;
  std::int64_t commands_ = 0;
  std::vector<std::string> acknowledged_;
  int leader_ = -1;  // as last told
};

}  // namespace subject
