// What a player does on the website (player/player.h), as events for the properties and the story
// of a run.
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

// His browser sends a request.
struct PlayerAsked {
  static constexpr std::string_view kEventName = "player.asked";
  std::string user;
  std::string method;
  std::string path;
};
BOOST_DESCRIBE_STRUCT(PlayerAsked, (), (user, method, path))

// He has got a page. `text`: as a screen reader says it (player/screen_reader.h). `order` and
// `key`: the path and the key of the form that has led to it; empty when he has followed a link.
struct PlayerRead {
  static constexpr std::string_view kEventName = "player.read";
  std::string user;
  std::string path;
  std::int64_t status = 0;
  std::string order;
  std::string key;
  std::string text;
};
BOOST_DESCRIBE_STRUCT(PlayerRead, (), (user, path, status, order, key, text))

}  // namespace lottery
