#include "traces/compose/checks/branch.h"

#include <algorithm>
#include <string>

#include "properties/engine/processes/apart.h"
#include "properties/engine/processes/hang_limit.h"
#include "properties/engine/processes/snapshot.h"
#include "properties/rows/database.h"
#include "system/text/text.h"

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
  // Below the limit of the run, which would otherwise end first and could not name the query.
  constexpr unsigned kLongest_s = 30;
  const unsigned limit_s = std::clamp(runs::hang_limit().seconds() / 4, 1U, kLongest_s);
  for (int tried = 0; tried < kTries; ++tried) {
    traces::make_snapshot(world);
    const std::int64_t began_us = runs::watch_clock_us();
    if (const std::string bytes = traces::Apart(in_copy, limit_s).wait().value_or("");
        !bytes.empty()) {
      return faults::Json::from_cbor(bytes);
    }
    if (runs::watch_clock_us() - began_us >= std::int64_t{limit_s} * 1'000'000) {
      throw TooSlow(fmt::format("the query takes more than {} s of CPU time", limit_s));
    }
  }
  throw Unreadable("the copy of the run in which it is read has died");
}

}  // namespace rows
