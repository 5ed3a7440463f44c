// What the lottery's page does in a browser, as events for the properties and the story of a run.
#pragma once

#include <boost/describe.hpp>
#include <cstdint>
#include <string>
#include <string_view>

#include "system/rpc/event.h"

namespace lottery {

// How an event becomes bytes and text.
using rpc::describe_event;
using rpc::encode_event;

// Somebody has opened the lottery's page on his phone, for the first time or again. It shows
// nothing yet.
struct PageOpened {
  static constexpr std::string_view kEventName = "page.opened";
  std::string user;
};
BOOST_DESCRIBE_STRUCT(PageOpened, (), (user))

// It begins to look for an edge that takes it.
struct PageCalls {
  static constexpr std::string_view kEventName = "page.calls";
  std::string user;
};
BOOST_DESCRIBE_STRUCT(PageCalls, (), (user))

// The page has a WebSocket to this edge.
struct PageConnected {
  static constexpr std::string_view kEventName = "page.connected";
  std::string user;
  std::string edge;
};
BOOST_DESCRIBE_STRUCT(PageConnected, (), (user, edge))

// It has lost it, or has given it up.
struct PageDisconnected {
  static constexpr std::string_view kEventName = "page.disconnected";
  std::string user;
};
BOOST_DESCRIBE_STRUCT(PageDisconnected, (), (user))

// What a buyer's page says about something that he waits for. `what`: an operation (hold, pay,
// spend, cancel, withdraw) under `key`, or a part of the page (shop, cart). `status`: pending,
// waiting, confirmed, rejected, not_now or given_up; of a part: loading, ready or error. Part
// `sale`: whether the user may buy.
struct PageStatus {
  static constexpr std::string_view kEventName = "page.status";
  std::string user;
  std::string what;
  std::string key;
  std::string status;
};
BOOST_DESCRIBE_STRUCT(PageStatus, (), (user, what, key, status))

// What a buyer's page shows as his balance, in minor units. `open`: how many orders it has taken
// off that the ledger's books may not contain yet.
struct PageShowedBalance {
  static constexpr std::string_view kEventName = "page.balance";
  std::string user;
  std::int64_t amount = 0;
  std::int64_t open = 0;
};
BOOST_DESCRIBE_STRUCT(PageShowedBalance, (), (user, amount, open))

// A buyer's page has asked for `target` and got `status`; 0: no answer. `again_ms` 0: it shows the
// answer in the place of what it knew. Else it keeps that, and wants to ask again after this time.
struct PageViewed {
  static constexpr std::string_view kEventName = "page.viewed";
  std::string user;
  std::string target;
  std::int64_t status = 0;
  std::int64_t again_ms = 0;
};
BOOST_DESCRIBE_STRUCT(PageViewed, (), (user, target, status, again_ms))

// The page on the user's phone shows this message of a topic (push.h). `anew` 1: it replaces
// everything that the page showed about the topic; 0: it follows the message before.
struct PageShowed {
  static constexpr std::string_view kEventName = "page.showed";
  std::string user;
  std::string topic;
  std::string epoch;
  std::int64_t offset = 0;
  std::int64_t anew = 0;
  std::string body;
};
BOOST_DESCRIBE_STRUCT(PageShowed, (), (user, topic, epoch, offset, anew, body))

// The browser asks for this version of the user's cart to be stored.
struct CartSent {
  static constexpr std::string_view kEventName = "client.cart_sent";
  std::string user;
  std::int64_t version = 0;
};
BOOST_DESCRIBE_STRUCT(CartSent, (), (user, version))

}  // namespace lottery
