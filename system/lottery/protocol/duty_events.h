// Events by which the properties see whether edges and workers do what they promise
// (properties/lottery/evidence/before_faults.h).
#pragma once

#include <boost/describe.hpp>
#include <cstdint>
#include <string>
#include <string_view>

#include "system/rpc/event.h"

namespace lottery {

// The edge cannot answer a request itself, has room for it, and passes it on to an app server.
struct RequestPassedOn {
  static constexpr std::string_view kEventName = "edge.passes_on";
  std::string edge;
  std::int64_t number = 0;  // among the requests of the edge's process
  std::string method;
  std::string target;          // is not encoded: it may hold what somebody typed to sign in
  std::int64_t watermark = 0;  // the index that its sender has seen
};
BOOST_DESCRIBE_STRUCT(RequestPassedOn, (), (edge, number, method, watermark))

// That request is over, with or without an answer.
struct RequestOver {
  static constexpr std::string_view kEventName = "edge.request_over";
  std::string edge;
  std::int64_t number = 0;
  std::int64_t limit = 0;  // of requests under way, from now on; is not encoded
};
BOOST_DESCRIBE_STRUCT(RequestOver, (), (edge, number))

// A planner has told the edge how many users it may let into the sale within ten seconds.
struct ShareTaken {
  static constexpr std::string_view kEventName = "edge.share";
  std::string edge;
  std::int64_t share = 0;
};
BOOST_DESCRIBE_STRUCT(ShareTaken, (), (edge, share))

// An edge has too much to do, and tells the user's browser to come back later.
struct UserSentAway {
  static constexpr std::string_view kEventName = "client.sent_away";
  std::string user;
  std::string method;
  std::string target;
};
BOOST_DESCRIBE_STRUCT(UserSentAway, (), (user, method, target))

// A call of the bank is over. `answered` 0: the bank was silent, overloaded or broken.
struct BankCallOver {
  static constexpr std::string_view kEventName = "worker.bank_call_over";
  std::string worker;
  std::int64_t answered = 0;
  std::int64_t took_ms = 0;
};
BOOST_DESCRIBE_STRUCT(BankCallOver, (), (worker, answered, took_ms))

using rpc::describe_event;
using rpc::encode_event;

}  // namespace lottery
