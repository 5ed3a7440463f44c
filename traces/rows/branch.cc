#include "traces/rows/branch.h"

#include <string>

#include "traces/rows/database.h"
#include "traces/runs/processes/apart.h"
#include "traces/runs/processes/snapshot.h"

namespace rows {
namespace {

void isolate(simnet::World& world, const std::set<simnet::HostId>& servers) {
  for (const auto& host : world.hosts()) {
    if (!servers.contains(host->id())) {
      host->pause();
      continue;
    }
    for (const simnet::TcpEndPtr& end : host->tcp().ends()) {
      if (end->peer_host() != host->id()) {
        end->hold_input();
      }
    }
  }
}

}  // namespace

faults::Json in_branch(simnet::World& world, const std::set<simnet::HostId>& servers,
                       const std::function<faults::Json()>& work) {
  if (!traces::can_snapshot_guests()) {
    throw Unreadable("this machine denies pidfd_open(2), without which no guest can be copied");
  }
  const auto in_copy = [&] {
    std::string bytes;
    if (traces::resume_snapshot(world, servers)) {
      isolate(world, servers);
      faults::Json::to_cbor(work(), bytes);
    }
    return bytes;
  };
  // The run goes on differently after a reading that fails, so a mishap of the host must not count.
  constexpr int kTries = 3;
  for (int tried = 0; tried < kTries; ++tried) {
    traces::make_snapshot(world);
    if (const std::string bytes = traces::Apart(in_copy).wait().value_or(""); !bytes.empty()) {
      return faults::Json::from_cbor(bytes);
    }
  }
  throw Unreadable("the copy of the run in which it is read has died");
}

}  // namespace rows
