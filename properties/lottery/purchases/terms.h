// The figures, names and requests of the draw that is searched.
//
// Everything about a buyer is written for buyer-1, whose purchase is p11.0 and whose payouts are
// w21.0 and w31.0, and is renamed for the others. An id has the index of its log entry, so these
// entries get a fixed index.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

#include "properties/lottery/purchases/bounds.h"
#include "system/lottery/protocol/ledger_call.h"

namespace purchases {

// Every entry has this time. A deadline passes by being moved back to it (Shift in messages.h).
inline constexpr std::int64_t kNow_us = 864'000'000'000;
inline constexpr std::int64_t kKeysKept_us = 86'400'000'000;  // by bank and provider
inline constexpr std::int64_t kHold_us = 600'000'000;
inline constexpr std::int64_t kConfirmWithin_us = 900'000'000;
inline constexpr std::int64_t kSale_us = 3'600'000'000;
inline constexpr std::int64_t kPrice = 500;  // also the first balance, and each payout

inline constexpr const char* kDraw = "draw";
inline constexpr const char* kBuyer = "buyer-1";
inline constexpr const char* kPurchase = "p11.0";

inline constexpr std::array<std::string_view, 9> kKeys{
    "hold", "pay-1", "pay-2", "pay-3", "pay-4", "spend", "cancel", "withdraw-1", "withdraw-2"};

// The request of buyer-1 under one of kKeys.
lottery::Command request_under(std::string_view key, const Bounds& bounds);
// The index of its entry if it makes an id, and else 0.
std::int64_t index_of(std::string_view key);
// What the log has before the first buyer comes.
lottery::Proposals preparations(const Bounds& bounds);

// Buyers count from 1. The length of the text stays, so it may also be a packed message.
std::string renamed(std::string text, std::size_t from, std::size_t to);
// 0: the text names no buyer. Errors: std::runtime_error if it names two.
std::size_t buyer_in(std::string_view text);

std::string packed(const lottery::Proposals& commands);
lottery::Proposals unpacked(std::string_view bytes);

}  // namespace purchases
