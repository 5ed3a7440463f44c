#include "system/lottery/accounts/complaints.h"

#include <algorithm>
#include <set>
#include <sstream>
#include <utility>

#include "system/lottery/accounts/unicode.h"

namespace lottery {
namespace {

bool is_common(const std::string& word) {
  static const std::set<std::string> all = [] {
    std::set<std::string> words{"lottery", "sixdigits"};
    std::istringstream text(std::string(common_passwords().substr(common_passwords().find('\n'))));
    for (std::string each; text >> each;) {
      words.insert(each);
    }
    return words;
  }();
  return all.contains(word);
}

// Such as 87654321, asdfghjk or abababab.
bool is_pattern(const std::string& word) {
  const std::string rows =
      "01234567890123456789 abcdefghijklmnopqrstuvwxyz qwertyuiopasdfghjklzxcvbnm qwertzuiop";
  return rows.find(word) != rows.npos ||
         rows.find(std::string(word.rbegin(), word.rend())) != rows.npos ||
         (word + word).find(word, 1) <= std::min<std::size_t>(4, word.size() / 2);
}

// Their blocks, and their letters and marks in other blocks (Unicode 15).
bool is_greek_or_cyrillic(char32_t point) {
  constexpr std::pair<char32_t, char32_t> kRanges[] = {
      {0x370, 0x52f},     {0x1c80, 0x1c8f},   {0x1d26, 0x1d2b},  {0x1f00, 0x1fff},
      {0x2de0, 0x2dff},   {0xa640, 0xa69f},   {0xab65, 0xab65},  {0xfe2e, 0xfe2f},
      {0x10140, 0x1018f}, {0x1d200, 0x1d24f}, {0x1e030, 0x1e08f}};
  return std::ranges::any_of(
      kRanges, [&](const auto& range) { return point >= range.first && point <= range.second; });
}

// Some of these letters look the same, so one name could pass for another.
std::string complaint_about_mix(const std::u32string& points, bool (*is_other)(char32_t)) {
  const bool is_mixed =
      std::ranges::any_of(points, [](char32_t c) { return c >= 'a' && c <= 'z'; }) &&
      std::ranges::any_of(points, is_other);
  return is_mixed ? "A name cannot mix Latin letters with Greek or Cyrillic ones." : "";
}

}  // namespace

std::string plain_name(std::string_view typed) {
  std::string name = folded(typed);
  name.erase(0, name.find_first_not_of(' '));
  return name.erase(name.find_last_not_of(' ') + 1);
}

std::string complaint_about_name(std::string_view name) {
  constexpr std::size_t kName_bytes = 48;  // it is a part of keys, which have a limit
  const std::u32string points = code_points(name);
  const auto is_allowed = [](char32_t c) {
    return is_small_letter(c) || (c >= '0' && c <= '9') || c == '-' || c == '_';
  };
  const std::size_t least = name.size() >= 3 * points.size() ? 2 : 3;  // as in Chinese names
  if (points.size() < least || points.size() > 24 || name.size() > kName_bytes ||
      !std::ranges::all_of(points, is_allowed)) {
    return "A name has 3 to 24 letters, digits, hyphens and underscores; in Asian scripts 2 to 16.";
  }
  return complaint_about_mix(points, [](char32_t c) { return c >= 0x370 && c < 0x530; });
}

std::string complaint_about_new_name(std::string_view name) {
  const std::string wrong = complaint_about_name(name);
  return wrong.empty() ? complaint_about_mix(code_points(name), is_greek_or_cyrillic) : wrong;
}

std::string complaint_about_password(std::string_view password, std::string_view name) {
  const std::size_t characters = code_points(composed(password)).size();
  if (characters < 8 || characters > 200 || password.size() > 800) {
    return "A password has 8 to 200 characters.";
  }
  if (password.find("\ufffd") != std::string_view::npos) {  // it stands for all that is not UTF-8
    return "This password has characters that cannot be read. Please choose another one.";
  }
  const std::string word = plain_name(password);
  // People add a year or a mark to a common word.
  const std::string stem = word.substr(0, word.find_last_not_of("0123456789!?.*#$@_-") + 1);
  const bool is_short_tail = word.size() - stem.size() <= 5;
  if (is_common(word) || is_pattern(word) || word == name ||
      (is_short_tail && (is_common(stem) || stem == name))) {
    return "This password is one of the first that thieves try. Three or four words make a good "
           "one.";
  }
  return {};
}

}  // namespace lottery
