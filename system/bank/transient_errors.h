// The errors that a correct request may get, and that are not stored under its idempotency key. The
// bank answers from these lists, and the model of `drawproof prove` offers each entry.
#pragma once

#include <array>
#include <string_view>

namespace bank {

struct TransientError {
  int status = 0;
  std::string_view type;
  std::string_view code;
  std::string_view message;
};

// A seed chooses among these by their index.
inline constexpr std::array<TransientError, 6> kTurnAways{{
    {400, "invalid_request_error", "rate_limit", "Too many requests for this object."},
    {401, "invalid_request_error", "api_key_expired", "The key has expired."},
    {403, "invalid_request_error", "", "The key may not do this now."},
    {409, "idempotency_error", "", "This conflicts with another request."},
    {424, "api_error", "", "A service outside the bank has failed."},
    {429, "invalid_request_error", "lock_timeout", "Another request holds this object."},
}};
inline constexpr TransientError kTooManyRequests{429, "invalid_request_error", "rate_limit",
                                                 "Too many requests. Wait, and try again."};
inline constexpr TransientError kOutOfService{503, "api_error", "", "The bank is out of service."};
// Only for a POST.
inline constexpr TransientError kKeyInUse{
    409, "idempotency_error", "idempotency_key_in_use",
    "Another request with this key is under way. Try again later."};

// Their body is no JSON, and the request may have been carried out.
inline constexpr std::array kGatewayStatuses{500, 502, 503, 504};

}  // namespace bank
