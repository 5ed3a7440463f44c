// The currencies in which the bank charges, and their smallest amounts: those of Stripe's page
// "Supported currencies".
#pragma once

#include <cstdint>
#include <string_view>

namespace bank {

// `code`: in small letters.
bool is_currency(std::string_view code);

// Errors: Invalid when no card can be charged with it.
std::int64_t chargeable(std::int64_t amount, std::string_view currency, std::string_view parameter);

}  // namespace bank
