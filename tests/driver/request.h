// A command of the ledger as the HTTP request that a buyer or the staff send for it.
#pragma once

#include <boost/core/type_name.hpp>
#include <string>

#include "system/lottery/protocol/post.h"
#include "system/lottery/protocol/routes.h"

namespace driver {

// The C++ expression for a command of this type with the members of this JSON object.
std::string code_of_command(const std::string& type, const std::string& members);

// The buyer's browser fills in `user`, `key` and `purchase`.
struct UserRequest {
  template <lottery::UserCommand Command>
  UserRequest(const Command& command)  // NOLINT(google-explicit-constructor)
      : post{.path = std::string(Command::kPath), .body = lottery::request_body(command)},
        code(code_of_command(boost::core::type_name<Command>(), post.body)) {}

  lottery::Post post;
  std::string code;
};

// It fills in `staff` and `reason`.
struct StaffRequest {
  template <lottery::StaffCommand Command>
  StaffRequest(Command command) {  // NOLINT(google-explicit-constructor)
    command.staff = "clerk";
    command.reason = "a test";
    post = {.path = std::string(Command::kDeskPath), .body = rpc::encode(command)};
    code = code_of_command(boost::core::type_name<Command>(), post.body);
  }

  lottery::Post post;
  std::string code;
};

}  // namespace driver
