// The events of a caller that spreads its calls by load (Spread::by_load), and of the limit on what
// is passed on (limiter.h). The property S22 judges by them.
#pragma once

#include <boost/describe.hpp>
#include <cstdint>
#include <string>
#include <vector>

#include "system/rpc/event.h"

namespace traffic {

// The caller's process has started, and knows nothing about these servers yet.
struct ServersKnown {
  static constexpr std::string_view kEventName = "traffic.servers";
  std::string caller;
  std::vector<std::string> servers;
  std::vector<std::int64_t> tiers;  // of the servers, in the same order
  std::vector<std::string> spares;  // those of them that may not be asked yet
};
BOOST_DESCRIBE_STRUCT(ServersKnown, (), (caller, servers, tiers, spares))

struct ServerAsked {
  static constexpr std::string_view kEventName = "traffic.asked";
  std::string caller;
  std::string server;
  std::int64_t choice = 0;  // from 1; above 1 the call is repeated
  std::string own;          // the server that the key has when all is well
  // From 0 to 999: how late the key comes back to a server that returns.
  std::int64_t place = 0;
  std::string key = {};  // is not encoded, because it names a user
};
BOOST_DESCRIBE_STRUCT(ServerAsked, (), (caller, server, choice, own, place))

// The call is over. `answered` 0: no answer came in time, or there was no connection (`reached` 0).
struct ServerAnswered {
  static constexpr std::string_view kEventName = "traffic.answered";
  std::string caller;
  std::string server;
  std::int64_t answered = 0;
  std::int64_t reached = 0;
};
BOOST_DESCRIBE_STRUCT(ServerAnswered, (), (caller, server, answered, reached))

// The server failed so often that it gets no calls for some time.
struct ServerEjected {
  static constexpr std::string_view kEventName = "traffic.ejected";
  std::string caller;
  std::string server;
  std::int64_t for_ms = 0;
};
BOOST_DESCRIBE_STRUCT(ServerEjected, (), (caller, server, for_ms))

// The server had failed, and its health checks are good again.
struct ServerReturned {
  static constexpr std::string_view kEventName = "traffic.returned";
  std::string caller;
  std::string server;
};
BOOST_DESCRIBE_STRUCT(ServerReturned, (), (caller, server))

// The server has passed on as many requests as it may, and refused one more.
struct RequestRefused {
  static constexpr std::string_view kEventName = "traffic.refused";
  std::string server;
  std::string importance;  // look, reserve or pay
  std::int64_t calls = 0;  // under way
  std::int64_t limit = 0;
};
BOOST_DESCRIBE_STRUCT(RequestRefused, (), (server, importance, calls, limit))

// The service has failed so often that the caller does not call it for some time (breaker.h).
struct BreakerOpened {
  static constexpr std::string_view kEventName = "traffic.breaker";
  std::string caller;
  std::string service;
  std::int64_t for_ms = 0;
};
BOOST_DESCRIBE_STRUCT(BreakerOpened, (), (caller, service, for_ms))

using rpc::describe_event;
using rpc::encode_event;

}  // namespace traffic
