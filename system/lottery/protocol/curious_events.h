// What a curious user tries (client/curious.h), and what he gets. S36 and S37 judge by these
// events.
#pragma once

#include <boost/describe.hpp>
#include <cstdint>
#include <string>
#include <string_view>

#include "system/rpc/event.h"

namespace lottery {

// The values of `attempt`.
namespace attempt {
// He reads, pays, gives back or overwrites what belongs to somebody else.
inline constexpr std::string_view kOthers = "what is not his";
// He uses a route that is not for users, or another spelling of the one with the waiting room.
inline constexpr std::string_view kBackDoor = "a back door";
inline constexpr std::string_view kWatermark = "a forged watermark";
inline constexpr std::string_view kPass = "a forged pass";
inline constexpr std::string_view kPlace = "a place that is not his";
inline constexpr std::string_view kQueue = "a place in the queue";
inline constexpr std::string_view kOtherEdge = "his place at another edge";
inline constexpr std::string_view kTag = "the tag of another file";
inline constexpr std::string_view kCopy = "the tag of his copy";
// The owner of a cart reads or changes it in a second browser.
inline constexpr std::string_view kSecondBrowser = "his cart in a second browser";
inline constexpr std::string_view kRound = "a round of the beacon";
}  // namespace attempt

struct CuriousTried {
  static constexpr std::string_view kEventName = "curious.tried";
  std::string user;
  std::string attempt;
  std::string target;  // with the method before it
};
BOOST_DESCRIBE_STRUCT(CuriousTried, (), (user, attempt, target))

// A place is a time of arrival, a point, and a signature.
inline std::string_view arrival_in(std::string_view place) {
  return place.substr(0, place.find('.'));
}

// `of_ledger` 1: the answer is the ledger's. `brought` is the pass or place that he has sent,
// and `given` the one of the same kind in the answer.
struct CuriousGot {
  static constexpr std::string_view kEventName = "curious.got";
  std::string user;
  std::string attempt;
  std::string target;
  std::int64_t status = 0;
  std::int64_t of_ledger = 0;
  std::string body = {};
  std::string brought = {};
  std::string given = {};
};
BOOST_DESCRIBE_STRUCT(CuriousGot, (),
                      (user, attempt, target, status, of_ledger, body, brought, given))

using rpc::describe_event;
using rpc::encode_event;

}  // namespace lottery
