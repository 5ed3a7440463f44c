// The kinds of answers of the provider, by which searches and sampled universes are compared.
#pragma once

#include <array>
#include <string>
#include <string_view>

#include "system/lottery/payments/payment_provider.h"

namespace purchases {

// Such as "provider charge confirm declined".
inline std::string kind_of(const std::string& payment_kind, std::string_view step,
                           const lottery::Standing& answer) {
  constexpr std::array kStandings{"unknown",    "absent",    "unconfirmed", "waiting", "declined",
                                  "processing", "succeeded", "failed",      "disputed"};
  return "provider " + payment_kind + " " + std::string(step) + " " +
         kStandings.at(static_cast<std::size_t>(answer.is));
}

// `service`: "bank" or "payments".
inline std::string kind_of_status(const std::string& service, int status) {
  return service + " answers " + std::to_string(status);
}

}  // namespace purchases
