// What people do on the website (system/lottery/simulated/player), as events for the properties and
// the story of a run.
#pragma once

#include <boost/describe.hpp>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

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

// A player wants what a form says, once, however often the browser sends it. `form`: its body.
struct PlayerOrdered {
  static constexpr std::string_view kEventName = "player.ordered";
  std::string user;
  std::string action;
  std::string form;
};
BOOST_DESCRIBE_STRUCT(PlayerOrdered, (), (user, action, form))

// This user will wait neither in the waiting room nor for the outcome of an order.
struct VisitorCame {
  static constexpr std::string_view kEventName = "visitor.came";
  std::string user;
};
BOOST_DESCRIBE_STRUCT(VisitorCame, (), (user))

// A browser sends a request about an account, with these credentials.
struct AccountAsked {
  static constexpr std::string_view kEventName = "account.asked";
  std::string user;
  std::int64_t request = 0;  // counts those of the account from 0
  std::string deed;          // as in accounts/registry.h
  std::string login = {};
  std::string password = {};
  std::string new_password = {};  // also that of a sign-up
  std::string recovery_code = {};
  std::string factor = {};  // the key from which its one-time code follows; empty: it has no code
  std::int64_t code_step = 0;  // the time step of that code
};
BOOST_DESCRIBE_STRUCT(AccountAsked, (),
                      (user, request, deed, login, password, new_password, recovery_code, factor,
                       code_step))

// Its definite outcome. Without this event the request may take effect at any time.
struct AccountAnswered {
  static constexpr std::string_view kEventName = "account.answered";
  std::string user;
  std::int64_t request = 0;
  // Empty: it is accepted. Else what was refused: sign-in, password, recovery code, one-time code,
  // name, or attempt (one too many).
  std::string refused = {};
  std::string login = {};                        // a new one
  std::vector<std::string> recovery_codes = {};  // new ones
};
BOOST_DESCRIBE_STRUCT(AccountAnswered, (), (user, request, refused, login, recovery_codes))

// One of the staff wants this correction of a balance to be booked once.
struct CorrectionAsked {
  static constexpr std::string_view kEventName = "staff.correction";
  std::string staff;
  std::string customer;
  std::string id;
  std::int64_t amount = 0;
};
BOOST_DESCRIBE_STRUCT(CorrectionAsked, (), (staff, customer, id, amount))

// One of the staff opens a page of the back office (deed: look) or sends one of its forms. `id`:
// what that is about. Each sending has a reason of its own.
struct ClerkAsked {
  static constexpr std::string_view kEventName = "clerk.asked";
  std::string user;
  std::string deed;
  std::string id;
  std::string value = {};
  std::string reason = {};
};
BOOST_DESCRIBE_STRUCT(ClerkAsked, (), (user, deed, id, value, reason))

// `message`: "Done", or why not.
struct ClerkAnswered {
  static constexpr std::string_view kEventName = "clerk.answered";
  std::string user;
  std::string message;
};
BOOST_DESCRIBE_STRUCT(ClerkAnswered, (), (user, message))

// A request with a known right answer (player/checklist.h) is answered. `answer`: the headers and
// the text.
struct TesterGot {
  static constexpr std::string_view kEventName = "tester.got";
  std::string user;
  std::string request;
  std::int64_t right_status = 0;
  std::string right_words;
  std::int64_t status = 0;
  std::string answer;
  std::int64_t signed_in_until_s = 0;  // Unix time, as the cookie tells it
};
BOOST_DESCRIBE_STRUCT(TesterGot, (),
                      (user, request, right_status, right_words, status, answer, signed_in_until_s))

}  // namespace lottery
