// The HTTP requests that stand for commands of the ledger. They follow from the description of each
// command (messages.h), so servers and clients cannot disagree.
//
// A user posts a command to its kPath. `user` and `key` come from the headers, `purchase` from the
// path if that has {purchase}, and the other members from the body. Without other members, the body
// is not read. Staff post all members of a command to its kDeskPath.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "system/lottery/protocol/messages.h"
#include "system/rpc/codec.h"

namespace lottery {

inline constexpr std::string_view kPurchaseSlot = "{purchase}";

constexpr bool names_a_purchase(std::string_view path) {
  return path.find(kPurchaseSlot) != std::string_view::npos;
}

template <class Kind>
concept UserCommand = requires { Kind::kPath; };
template <class Kind>
concept StaffCommand = requires { Kind::kDeskPath; };

template <UserCommand Kind>
struct BodyMembers {
  static constexpr bool has(std::string_view name) {
    return name != "user" && name != "key" &&
           (name != "purchase" || !names_a_purchase(Kind::kPath));
  }
};

template <UserCommand Kind>
using RequestBody = rpc::Part<Kind, BodyMembers<Kind>>;

template <UserCommand Kind>
std::string request_body(Kind command) {
  return rpc::encode(RequestBody<Kind>{std::move(command)});
}

// `path` with this purchase in the place of {purchase}, if it has that.
std::string path_for(std::string path, std::string_view purchase);

// The kType of the command that users post to this path; empty: there is none.
std::string_view command_type_at(std::string_view path);

// Null: no command has this path. Errors: rpc::CodecError if the body does not fit the command.
std::optional<Command> user_command_at(std::string_view path, std::string_view body,
                                       std::string_view user, std::string_view key);
std::optional<Command> staff_command_at(std::string_view path, std::string_view body);

}  // namespace lottery
