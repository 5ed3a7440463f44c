// Why a leader has not put a command into the log, although it may do so later. These are the words
// of its 503. They are no refusals (refusals.h): callers repeat the command as after any error.
#pragma once

#include <string_view>

namespace lottery {

// The entry needs a format that a member may not know.
inline constexpr std::string_view kNotUpgraded = "not_upgraded";
// A total of an account might overflow (ledger/headroom.h).
inline constexpr std::string_view kBooksFull = "books_full";

// Passes the word on to clients, whose `error` is "unavailable" for every 503.
inline constexpr std::string_view kReasonHeader = "x-reason";

}  // namespace lottery
