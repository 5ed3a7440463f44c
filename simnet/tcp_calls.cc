// How a connection loses a request or its answer (call_faults.h): as with a proxy that fails.
#include <algorithm>

#include "simnet/host.h"
#include "simnet/tcp.h"
#include "simnet/world.h"

namespace simnet {

void TcpEnd::begin_call(std::string_view bytes) {
  CallFaults& faults = stack_->host().network_calls();
  if (!faults.any() || is_silent_) {
    return;
  }
  const std::string call = world().network().call_namer()(remote.port(), bytes);
  if (const CallRule* rule = faults.strike(call)) {
    if (faults.observer) {
      faults.observer(*rule, call, bytes);
    }
    stall_ = rule->stall;
    loses_answer_ = !rule->loses_request;
    if (rule->loses_request) {
      fall_silent();
    }
  }
}

void TcpEnd::fall_silent() {
  constexpr Duration kLookAgain = std::chrono::milliseconds(500);
  is_silent_ = true;
  const Duration wait = std::min(stall_, kLookAgain);
  stall_ -= wait;
  world().at(world().now() + wait, [&network = world().network(), id = id_] {
    const TcpEndPtr end = network.ends().find(id);
    if (!end) {
      return;
    }
    if (end->stall_ > Duration() && end->stack_->host().network_calls().any()) {
      end->fall_silent();
    } else {
      end->send_reset();
      end->drop(asio::error::connection_reset);
    }
  });
}

}  // namespace simnet
