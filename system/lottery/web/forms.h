// Forms, and the amounts and numbers that people type into them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "system/rpc/forms.h"

namespace lottery {

using rpc::encoded;
using rpc::field;
using rpc::Fields;
using rpc::form_pairs;
using rpc::parse_cookies;
using rpc::parse_form;
using rpc::percent_decoded;

// Says that the page's script has sent the form. It gets a redirect as 200, or as 400 if the form
// was refused.
inline constexpr std::string_view kScriptHeader = "x-from-script";

// "12", "12.5", "12,50" and "1,200.50" in minor units; null when it is no amount. The sign or the
// code of `currency` may stand before or behind it.
std::optional<std::int64_t> amount_in(std::string_view text, std::string_view currency = {});

// Without what people put between the digits of a number: "12 34-56" gives "123456".
std::string number_in(std::string_view text);

}  // namespace lottery
