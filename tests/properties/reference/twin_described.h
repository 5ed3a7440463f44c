// Random commands for the twin test that are made from their descriptions alone, so a new command
// is tested without a generator of its own.
#pragma once

#include <array>
#include <boost/describe.hpp>
#include <boost/mp11.hpp>
#include <cstdint>
#include <random>
#include <string>
#include <string_view>
#include <type_traits>

#include "system/lottery/protocol/messages.h"

namespace properties {

// What the members with these names refer to.
struct TwinSubject {
  std::string user;
  std::string key;
  std::string purchase;
  std::string draw;

  // Other texts have two values, so that commands meet.
  std::string text_for(std::string_view member, std::minstd_rand& random) const {
    if (random() % 16 == 0) {
      return "";
    }
    return member == "user" || member == "customer" ? user
           : member == "key"                        ? key
           : member == "purchase"                   ? purchase
           : member == "draw"                       ? draw
           : random() % 2 == 0                      ? "a"
                                                    : "b";
  }
};

// Two commands that move money, ConfirmRestore, and all later ones, which have no other generator.
using DescribedCommands = boost::mp11::mp_push_front<
    boost::mp11::mp_drop<lottery::CommandVariant,
                         boost::mp11::mp_find<lottery::CommandVariant, lottery::ConfirmRestore>>,
    lottery::Spend, lottery::CorrectBalance>;

inline lottery::Command described_command(const TwinSubject& subject, int seed) {
  static constexpr std::array<std::int64_t, 8> kNumbers{1, 1, 2, 3, 0, -1, 50, 500};
  constexpr std::size_t kTypes = boost::mp11::mp_size<DescribedCommands>::value;
  std::minstd_rand random(seed);
  return boost::mp11::mp_with_index<kTypes>(random() % kTypes, [&](auto index) {
    using Kind = boost::mp11::mp_at<DescribedCommands, decltype(index)>;
    Kind command;
    boost::mp11::mp_for_each<boost::describe::describe_members<Kind, boost::describe::mod_public>>(
        [&](auto member) {
          auto& value = command.*member.pointer;
          using Value = std::remove_reference_t<decltype(value)>;
          if constexpr (std::is_same_v<Value, std::string>) {
            value = subject.text_for(member.name, random);
          } else if constexpr (std::is_integral_v<Value>) {
            value = static_cast<Value>(kNumbers.at(random() % kNumbers.size()));
          }
        });
    return lottery::Command(command);
  });
}

}  // namespace properties
