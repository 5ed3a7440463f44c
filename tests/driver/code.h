// The arguments of the driver's steps as C++.
#pragma once

#include <boost/core/type_name.hpp>
#include <boost/describe.hpp>
#include <string>
#include <type_traits>

#include "tests/driver/lottery.h"

namespace driver {

inline std::string code_of(std::int64_t number) { return std::to_string(number); }
inline std::string code_of(bool truth) { return truth ? "true" : "false"; }
inline std::string code_of(const Host& host) { return host.code; }
inline std::string code_of(const UserRequest& request) { return request.code; }
inline std::string code_of(const StaffRequest& request) { return request.code; }

inline std::string code_of(Duration duration) {
  return duration % 1s == 0s ? std::to_string(duration / 1s) + "s"
                             : std::to_string(duration.count()) + "ms";
}

template <class Enum>
  requires std::is_enum_v<Enum>
std::string code_of(Enum value) {
  const std::string type = boost::core::type_name<Enum>();
  return type.substr(type.rfind(':') + 1) + "::" + boost::describe::enum_to_string(value, "");
}

// With the members that differ from their defaults.
inline std::string code_of(const Options& options) {
  std::string members;
  boost::mp11::mp_for_each<boost::describe::describe_members<Options, boost::describe::mod_public>>(
      [&](auto member) {
        if (options.*member.pointer != Options().*member.pointer) {
          members += std::string(members.empty() ? "." : ", .") + member.name + " = " +
                     code_of(options.*member.pointer);
        }
      });
  return members.empty() ? "" : "({" + members + "})";
}

}  // namespace driver
