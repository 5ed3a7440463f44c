// What scripted staff do (scripted_staff.h), as plain data.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "system/lottery/protocol/post.h"

namespace lottery {

enum class StaffDeed : std::uint8_t {
  refund,           // the user's latest confirmed purchase, if there is one
  correct_balance,  // adds the amount to the user's balance
  decide_disputes,  // of the user, and takes back up to the amount for each
  change_price,     // of the first draw that is on sale, to the amount
  close_sale,       // of that draw
  post,             // any command that staff can give
};

inline constexpr std::array<std::string_view, 6> kStaffDeedNames{
    "refund", "correct_balance", "decide_disputes", "change_price", "close_sale", "post"};

struct StaffStep {
  std::int64_t at_ms = 0;  // it begins then, or when the step before has ended
  StaffDeed deed = StaffDeed::refund;
  std::string user = {};
  std::int64_t amount = 0;  // minor units
  Post posts = {};
  bool operator==(const StaffStep&) const = default;

  bool has_user() const { return deed < StaffDeed::change_price; }
  bool has_amount() const { return deed != StaffDeed::refund && deed < StaffDeed::close_sale; }
};

// Staff remember it when their machine crashes.
struct StaffScript {
  std::vector<StaffStep> steps;
  std::size_t done = 0;
};

}  // namespace lottery
