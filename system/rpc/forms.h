// What browsers send: the fields of a form, and cookies.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "system/text/percent.h"

namespace rpc {

using Fields = std::map<std::string, std::string, std::less<>>;

// Reads application/x-www-form-urlencoded. A name that comes twice has its first value; what is
// malformed is left out.
Fields parse_form(std::string_view text);

// The same with all values, in their order.
std::vector<std::pair<std::string, std::string>> form_pairs(std::string_view text);

// As a part of an address.
std::string encoded(std::string_view text);

using traces::percent_decoded;

// Reads the header `cookie`.
Fields parse_cookies(std::string_view header);

// Empty when there is no such field.
std::string field(const Fields& fields, std::string_view name);

}  // namespace rpc
