// How far the search through all orders of events goes (model.h).
#pragma once

#include <array>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>

#include "faults/input.h"

namespace purchases {

inline constexpr std::int64_t kBuyersMax = 9;
inline constexpr std::int64_t kMoreSendsMax = 3;

inline constexpr std::string_view kBank = "bank";          // the built-in one
inline constexpr std::string_view kProvider = "provider";  // with the token of a card
inline constexpr std::string_view kPage = "page";          // on the provider's page
inline constexpr std::array kPaths{kBank, kProvider, kPage};

// Rarer events. Each multiplies the states of a buyer.
inline constexpr std::string_view kPayouts = "payouts";
inline constexpr std::string_view kStaffRefunds = "staff-refunds";
inline constexpr std::string_view kFailedRefunds = "failed-refunds";
inline constexpr std::string_view kDisputes = "disputes";
inline constexpr std::string_view kForgetfulBank = "forgetful-bank";
inline constexpr std::string_view kNumbers = "numbers";
inline constexpr std::array kExtras{kPayouts,  kStaffRefunds,  kFailedRefunds,
                                    kDisputes, kForgetfulBank, kNumbers};

struct Bounds {
  std::int64_t buyers = 2;  // each wants one ticket
  std::int64_t tickets = 2;
  std::int64_t keys = 2;  // payments that each buyer may begin
  std::string path = std::string(kBank);
  std::set<std::string, std::less<>> also = {};
  // States count so many more hand-outs of a call than the shipped rules tell apart (rows.h).
  std::int64_t more_sends = 0;

  bool has(std::string_view extra) const { return also.contains(extra); }
};

// Why these bounds make no sense; empty: they do.
std::string objection_to(const Bounds& bounds);
// Such as "2 buyers, 1 ticket, 2 payment keys each, the built-in bank".
std::string to_string(const Bounds& bounds);
faults::Json to_json(const Bounds& bounds);
// Errors: faults::InputError.
Bounds bounds_from(const faults::Json& json, const std::string& where);

// None of them changes which purchases and sums can be reached; tests compare each with its
// absence.
struct Reductions {
  // Buyers are interchangeable, and so are two objects that the provider has made for one charge.
  bool symmetry = true;
  // An event that only sends messages is taken along with the one before it.
  bool eager = true;
  // States of a buyer that differ only in the messages under way become one, with all of these.
  bool merged = true;
  // The row of a key is dropped if its request was refused or a cancellation. Repeating that
  // request is then the same as sending it under a new key.
  bool forgets_refusals = true;
};

}  // namespace purchases
