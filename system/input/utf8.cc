#include "system/input/utf8.h"

#include <utf8proc.h>
#include <algorithm>

#include <array>

namespace input {
namespace {

constexpr std::size_t kLongest_bytes = 4;

struct Character {
  utf8proc_int32_t code_point = -1;  // negative: the byte is invalid
  std::size_t bytes = 1;
};

// REQUIRES: the text is not empty.
Character first_character(std::string_view text) {
  Character first;
  const utf8proc_ssize_t bytes = utf8proc_iterate(
      reinterpret_cast<const utf8proc_uint8_t*>(text.data()), std::ssize(text), &first.code_point);
  first.bytes = bytes > 0 ? static_cast<std::size_t>(bytes) : 1;
  return first;
}

}  // namespace

std::size_t count_characters(std::string_view text) {
  std::size_t count = 0;
  for (; !text.empty(); text.remove_prefix(first_character(text).bytes)) {
    ++count;
  }
  return count;
}

std::size_t start_of_character(std::string_view text, std::size_t at) {
  if (at >= text.size()) {
    return text.size();
  }
  for (std::size_t back = 1; back < kLongest_bytes && back <= at; ++back) {
    if (first_character(text.substr(at - back)).bytes > back) {
      return at - back;
    }
  }
  return at;
}

std::string utf8_of(char32_t code_point) {
  std::array<utf8proc_uint8_t, kLongest_bytes> bytes{};
  const utf8proc_ssize_t size =
      utf8proc_encode_char(static_cast<utf8proc_int32_t>(code_point), bytes.data());
  return {bytes.begin(), bytes.begin() + size};
}

std::string masked(std::string_view text, bool (*is_masked)(char32_t)) {
  if (std::ranges::all_of(text, [&](unsigned char c) { return c < 0x80 && !is_masked(c); })) {
    return std::string(text);  // as for nearly each call that a run decodes
  }
  std::string result;
  result.reserve(text.size());
  while (!text.empty()) {
    const Character next = first_character(text);
    const bool masks = next.code_point >= 0 && is_masked(static_cast<char32_t>(next.code_point));
    result += masks ? "?" : text.substr(0, next.bytes);
    text.remove_prefix(next.bytes);
  }
  return result;
}

}  // namespace input
