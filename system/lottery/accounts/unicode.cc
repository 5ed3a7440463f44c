#include "system/lottery/accounts/unicode.h"

#include <utf8proc.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <memory>

namespace lottery {
namespace {

// Marks are put in order in quadratic time, and no name, password or number is longer.
constexpr std::size_t kNormalized_bytes = 1000;

const utf8proc_uint8_t* utf8_bytes(std::string_view text) {
  return reinterpret_cast<const utf8proc_uint8_t*>(text.data());
}

std::string normalized(std::string_view text, int options) {
  if (text.size() > kNormalized_bytes) {
    return std::string(text);
  }
  utf8proc_uint8_t* result = nullptr;
  const utf8proc_ssize_t size =
      utf8proc_map(utf8_bytes(text), std::ssize(text), &result,
                   static_cast<utf8proc_option_t>(options | UTF8PROC_STABLE));
  const std::unique_ptr<utf8proc_uint8_t, void (*)(void*)> owner(result, std::free);
  return size < 0 ? std::string(text) : std::string(result, result + size);
}

}  // namespace

std::string composed(std::string_view text) { return normalized(text, UTF8PROC_COMPOSE); }

std::string decomposed(std::string_view text) { return normalized(text, UTF8PROC_DECOMPOSE); }

std::string folded(std::string_view text) {
  return normalized(text, UTF8PROC_COMPOSE | UTF8PROC_COMPAT | UTF8PROC_CASEFOLD | UTF8PROC_IGNORE);
}

std::u32string code_points(std::string_view text) {
  std::u32string points;
  while (!text.empty()) {
    utf8proc_int32_t point = 0;
    const utf8proc_ssize_t size = utf8proc_iterate(utf8_bytes(text), std::ssize(text), &point);
    if (size < 0) {
      return {};
    }
    points += static_cast<char32_t>(point);
    text.remove_prefix(static_cast<std::size_t>(size));
  }
  return points;
}

bool is_small_letter(char32_t point) {
  constexpr std::array kCategories{UTF8PROC_CATEGORY_LL, UTF8PROC_CATEGORY_LO, UTF8PROC_CATEGORY_LM,
                                   UTF8PROC_CATEGORY_MN, UTF8PROC_CATEGORY_MC};
  return std::ranges::count(kCategories, utf8proc_category(static_cast<utf8proc_int32_t>(point))) >
         0;
}

}  // namespace lottery
