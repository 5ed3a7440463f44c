#include "properties/lottery/pages/text.h"

#include <algorithm>

#include "system/lottery/protocol/money.h"

namespace properties::page_text {

bool has(std::string_view text, std::string_view words) {
  return text.find(words) != std::string_view::npos;
}

std::string between(std::string_view text, std::string_view begin, std::string_view end) {
  const std::size_t at = text.find(begin);
  if (at == std::string_view::npos) {
    return {};
  }
  text.remove_prefix(at + begin.size());
  return std::string(text.substr(0, std::min(text.find(end), text.find('\n'))));
}

std::vector<std::string> lines_that_begin(std::string_view text, std::string_view begin) {
  std::vector<std::string> lines;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    if (line.starts_with(begin)) {
      lines.emplace_back(line);
    }
    text.remove_prefix(std::min(line.size() + 1, text.size()));
  }
  return lines;
}

std::string grouped(std::int64_t number) {
  std::string digits = std::to_string(number);
  for (std::size_t at = digits.size(); at > 3; at -= 3) {
    digits.insert(at - 3, ",");
  }
  return digits;
}

std::string euros(std::int64_t amount) {
  const std::int64_t size = std::abs(amount);
  return (amount < 0 ? "\u2212\u20ac" : "\u20ac") + grouped(size / 100) +
         lottery::money(size % 100).substr(1);
}

std::string name_of(const lottery::PlayerRead& read) { return read.user + "'s page " + read.path; }

}  // namespace properties::page_text
