// Decides about parameters that the bank does not implement. Most only change what a page shows or
// what is recorded, and a checkout can be tested without their effect.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace bank {

// Whether it could change how much a customer pays or gets back, with what, or when.
bool moves_money(std::string_view name, std::string_view value);

// Whether it is one letter away from one of `known`, which are words of Parameters::allow(), or has
// another shape than that, such as a text in place of a list. A real provider would refuse it too.
bool is_malformed(std::string_view name, const std::vector<std::string>& known);

}  // namespace bank
