#include "system/rpc/forms.h"

#include <algorithm>

namespace rpc {

namespace {

std::string decoded(std::string_view text) {
  std::string spaced(text);
  std::ranges::replace(spaced, '+', ' ');
  return percent_decoded(spaced);
}

// Calls take(name, value) for each part of `name=value`.
template <class Take>
void split(std::string_view text, char between, Take take) {
  while (!text.empty()) {
    const std::string_view part = text.substr(0, text.find(between));
    text.remove_prefix(std::min(part.size() + 1, text.size()));
    if (const std::size_t sign = part.find('='); sign != std::string_view::npos) {
      take(part.substr(0, sign), part.substr(sign + 1));
    }
  }
}

}  // namespace

Fields parse_form(std::string_view text) {
  Fields fields;
  split(text, '&', [&fields](std::string_view name, std::string_view value) {
    fields.emplace(decoded(name), decoded(value));
  });
  return fields;
}

std::vector<std::pair<std::string, std::string>> form_pairs(std::string_view text) {
  std::vector<std::pair<std::string, std::string>> pairs;
  split(text, '&', [&pairs](std::string_view name, std::string_view value) {
    pairs.emplace_back(decoded(name), decoded(value));
  });
  return pairs;
}

std::string encoded(std::string_view text) {
  constexpr std::string_view kDigits = "0123456789ABCDEF";
  std::string result;
  for (const char c : text) {
    const bool plain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
                       c == '-' || c == '.' || c == '_';
    const auto byte = static_cast<unsigned char>(c);
    if (plain) {
      result += c;
    } else {
      result += {'%', kDigits[byte >> 4], kDigits[byte & 15]};
    }
  }
  return result;
}

Fields parse_cookies(std::string_view header) {
  Fields cookies;
  split(header, ';', [&cookies](std::string_view name, std::string_view value) {
    name.remove_prefix(std::min(name.find_first_not_of(' '), name.size()));
    cookies.emplace(name, value);
  });
  return cookies;
}

std::string field(const Fields& fields, std::string_view name) {
  const auto found = fields.find(name);
  return found != fields.end() ? found->second : std::string();
}

}  // namespace rpc
