// Lets servers load their programs within the shared start-up, although the clients would start at
// the same moment. That is most of a run for a small stack.
//
// Nobody can tell how far a server has come before it opens its first socket. So each server that
// is still loading runs up to that call, and waits there. When the clients start, it waits as long
// again as it has taken to get there. Clients and other servers then meet it at the same moment as
// without the head start, and the seed decides the races from there on.
#pragma once

#include <map>
#include <optional>
#include <set>

#include "simnet/world.h"
#include "traces/trial/run.h"

namespace compose {

class HeadStart {
 public:
  // Ownership: `run` outlives it.
  explicit HeadStart(trial::Run& run) : run_(run) {}

  void server_starts(simnet::HostId server);
  void server_ends(simnet::HostId server);
  // For guests::Program::holds_sockets.
  bool holds_sockets_of(simnet::HostId server);
  // Calls Run::ready() now, or when the servers have loaded. False: this is not the first call.
  bool clients_could_start();
  // Whether the server was still loading at that call.
  bool is_ahead(simnet::HostId server) const { return ahead_.contains(server); }
  void clients_start();

 private:
  void end_if_all_wait();

  trial::Run& run_;
  // The servers that have opened no socket, with the time that they took to come to the first one.
  std::map<simnet::HostId, std::optional<simnet::Duration>> loading_;
  std::optional<simnet::Time> began_;
  std::set<simnet::HostId> ahead_;
  simnet::Time clients_started_ = simnet::Time::max();
};

}  // namespace compose
