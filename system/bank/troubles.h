// The ways in which the bank makes life hard. Each is a setting (env::Env::setting) that faults of
// a universe change, and has a name for `drawproof bank --faults`.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <string_view>
#include <utility>

#include "system/env/env.h"

namespace bank {

struct Trouble {
  std::string_view name;
  std::string_view setting;  // that ends in _ppm: how many of a million it strikes
  std::string_view about;
};

inline constexpr Trouble kSlow{"slow", "payments.slow_ppm",
                               "a POST takes 1 to 12 seconds before it is carried out"};
inline constexpr Trouble kBusy{"rate_limited", "payments.refuse_ppm",
                               "a request gets a 429, and nothing is done"};
inline constexpr Trouble kMute{"charged_then_silent", "payments.mute_ppm",
                               "a POST is carried out and never answered"};
inline constexpr Trouble kErrorAfter{"error_after_charge", "payments.fail_after_ppm",
                                     "a POST is carried out and gets a 500, which its key repeats"};
inline constexpr Trouble kErrorBefore{"error_before_charge", "payments.fail_before_ppm",
                                      "the same 500, but nothing was done"};
inline constexpr Trouble kGateway{"bad_gateway", "payments.gateway_ppm",
                                  "a request, done or not, gets a 500 to 504 that is no JSON"};
inline constexpr Trouble kTurnedAway{
    "turned_away", "payments.turned_away_ppm",
    "a request gets a 401, 403, 409 or 424, or meets a lock; nothing is done"};
inline constexpr Trouble kRefused{"request_refused", "payments.invalid_ppm",
                                  "a POST gets a 400 and does nothing, which its key repeats"};
inline constexpr Trouble kAgain{
    "fails_again", "payments.again_ppm",
    "the request right after an error meets bad_gateway or turned_away"};
inline constexpr Trouble kEventLost{"events_lost", "payments.event_lost_ppm",
                                    "an event is never delivered"};
inline constexpr Trouble kEventTwice{"events_doubled", "payments.event_twice_ppm",
                                     "an event is delivered again later"};
inline constexpr Trouble kEventLate{"events_late", "payments.event_late_ppm",
                                    "an event comes late, and so out of order"};
inline constexpr Trouble kEventForged{
    "events_forged", "payments.event_forged_ppm",
    "a stranger sends a success for what is not paid, with a wrong signature"};
inline constexpr Trouble kCustomerLate{
    "customer_late", "payments.customer_late_ppm",
    "the customer has to confirm at their bank, and does that later"};
inline constexpr Trouble kCustomerGone{"customer_never", "payments.customer_gone_ppm",
                                       "the customer has to confirm at their bank, and walks away"};
inline constexpr Trouble kDebit{"processing", "payments.processing_ppm",
                                "a payment is processing for a while; one in four then fails"};
inline constexpr Trouble kRefundFails{"refund_fails", "payments.refund_fails_ppm",
                                      "the card is closed, so its refunds fail afterwards"};
inline constexpr Trouble kDispute{"dispute", "payments.dispute_ppm",
                                  "the customer disputes a charge, and wins every second dispute"};
inline constexpr Trouble kBalanceLow{
    "balance_low", "payments.balance_low_ppm",
    "a transfer is refused with balance_insufficient, which its key repeats"};
inline constexpr Trouble kRowLate{"rows_late", "payments.row_late_ppm",
                                  "a balance transaction enters its list behind later ones"};

inline constexpr std::array kTroubles{
    kSlow,      kBusy,        kMute,         kErrorAfter,   kErrorBefore, kEventLost,   kEventTwice,
    kEventLate, kEventForged, kCustomerLate, kCustomerGone, kDebit,       kRefundFails, kDispute,
    kGateway,   kTurnedAway,  kRefused,      kAgain,        kBalanceLow,  kRowLate};

// The list of balance transactions has only those that are older.
inline constexpr std::string_view kListLag = "payments.list_lag_ms";

// A number of 64 bits from the stream of this purpose.
using Random = std::function<std::uint64_t(std::string_view purpose)>;

class Luck {
 public:
  // `later`: what takes days at a real provider takes up to this time.
  Luck(env::Env& env, Random random, env::Duration later)
      : env_(env), random_(std::move(random)), later_us_(later / std::chrono::microseconds(1)) {}

  std::int64_t below(std::string_view purpose, std::int64_t end) {
    return static_cast<std::int64_t>((random_ ? random_(purpose) : env_.random(purpose)) %
                                     static_cast<std::uint64_t>(end));
  }
  // Requests that have moved money draw from a stream of their own, whose name ends like any other.
  bool strikes(const Trouble& trouble, bool has_moved = false) {
    const std::int64_t ppm = env_.setting(trouble.setting, 0);
    return ppm > 0 &&
           below((has_moved ? "moved." : "") + std::string(trouble.setting), 1'000'000) < ppm;
  }
  std::int64_t later_us() {
    return later_us_ / 20 + below("payments.later", later_us_ - later_us_ / 20);
  }

 private:
  env::Env& env_;
  Random random_;
  std::int64_t later_us_;
};

}  // namespace bank
