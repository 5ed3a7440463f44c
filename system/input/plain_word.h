#pragma once

#include <algorithm>
#include <string_view>

namespace input {

// Whether it has only letters and digits of ASCII, and characters of `others`.
inline bool is_plain_word(std::string_view word, std::string_view others) {
  return std::ranges::all_of(word, [&](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
           others.find(c) != others.npos;
  });
}

}  // namespace input
