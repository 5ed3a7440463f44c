// Text in UTF-8. A byte that belongs to no character counts as a character of its own.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace input {

std::size_t count_characters(std::string_view text);

// Where the character begins that has the byte at `at`; the size of the text if there is none.
std::size_t start_of_character(std::string_view text, std::size_t at);

std::string utf8_of(char32_t code_point);

// Replaces each such character with a question mark. Invalid bytes stay.
std::string masked(std::string_view text, bool (*is_masked)(char32_t));

}  // namespace input
