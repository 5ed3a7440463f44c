// A leader does not write an entry, because a member has not said that it knows its format.
#pragma once

#include <boost/describe.hpp>
#include <cstdint>
#include <string>
#include <string_view>

namespace lottery {

struct FormatWaits {
  static constexpr std::string_view kEventName = "ledger.format_waits";
  std::int64_t format = 0;
  std::string member;  // its host
};
BOOST_DESCRIBE_STRUCT(FormatWaits, (), (format, member))

}  // namespace lottery
