// Fits text to the width of the terminal.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "system/input/options.h"

namespace terminal {

// The columns of the terminal on standard output, between 80 and 160; 100 when it is no terminal.
std::size_t paper_width();

// The text in lines of at most `width` columns, broken between words. All lines but the first begin
// with `indent` spaces; `used`: so many columns of the first one are taken.
std::string wrapped(std::string_view text, std::size_t width, std::size_t indent, std::size_t used);

using input::harmless;

// Columns, not bytes, of a UTF-8 text without wide characters.
std::size_t columns_of(std::string_view text);

}  // namespace terminal
