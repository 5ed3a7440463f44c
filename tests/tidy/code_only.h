// C++ without its comments and literals, for tools that search its text.
#pragma once

#include <string>
#include <string_view>

namespace tidy {

// The text with comments and the insides of literals turned into spaces. Lines
// and columns stay.
std::string code_only(std::string_view text);

}  // namespace tidy
