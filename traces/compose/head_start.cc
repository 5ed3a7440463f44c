#include "traces/compose/head_start.h"

#include <algorithm>

namespace compose {
namespace {

// In virtual time; that is enough for 250,000 system calls. It also limits how long a server is
// held, because the server may have set itself a deadline.
constexpr simnet::Duration kLongestHeadStart = std::chrono::milliseconds(250);

}  // namespace

void HeadStart::server_starts(simnet::HostId server) {
  if (run_.is_starting_up() && !began_) {
    loading_[server].reset();
  } else {
    loading_.erase(server);
  }
}

void HeadStart::server_ends(simnet::HostId server) {
  loading_.erase(server);
  end_if_all_wait();
}

bool HeadStart::holds_sockets_of(simnet::HostId server) {
  const auto found = loading_.find(server);
  if (found == loading_.end()) {
    return false;
  }
  const simnet::Time now = run_.world().now();
  if (began_) {
    const simnet::Duration took = found->second.value_or(now - *began_);
    found->second = took;
    end_if_all_wait();
    // The clients of a fast start-up wait until it has lasted as long as the first one.
    const simnet::Time end = std::min(clients_started_, *began_ + kLongestHeadStart);
    if (now < end + took) {
      return true;
    }
  }
  loading_.erase(found);
  return false;
}

bool HeadStart::clients_could_start() {
  if (began_) {
    return false;
  }
  for (const auto& [server, took] : loading_) {
    ahead_.insert(server);
  }
  began_ = run_.world().now();
  run_.world().at(*began_ + kLongestHeadStart, [this] { run_.ready(); });
  end_if_all_wait();
  return true;
}

void HeadStart::clients_start() { clients_started_ = run_.world().now(); }

void HeadStart::end_if_all_wait() {
  const auto waits = [](const auto& server) { return server.second.has_value(); };
  if (began_ && std::ranges::all_of(loading_, waits)) {
    run_.ready();
  }
}

}  // namespace compose
