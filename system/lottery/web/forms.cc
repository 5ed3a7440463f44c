#include "system/lottery/web/forms.h"

#include <algorithm>
#include <charconv>

#include "system/lottery/accounts/unicode.h"

namespace lottery {

std::string percent_decoded(std::string_view text) {
  std::string result;
  for (std::size_t i = 0; i < text.size(); ++i) {
    unsigned char byte = 0;
    const char* digits = text.data() + i + 1;
    if (text[i] == '%' && i + 2 < text.size() &&
        std::from_chars(digits, digits + 2, byte, 16).ptr == digits + 2) {
      result += static_cast<char>(byte);
      i += 2;
    } else {
      result += text[i];
    }
  }
  return result;
}

namespace {

std::string decoded(std::string_view text) {
  std::string spaced(text);
  std::ranges::replace(spaced, '+', ' ');
  return percent_decoded(spaced);
}

std::string_view without_currency(std::string_view text, std::string_view currency) {
  const std::string_view sign = currency == "eur"   ? "\u20ac"
                                : currency == "gbp" ? "\u00a3"
                                : currency == "usd" ? "$"
                                                    : currency;
  for (const std::string_view word : {std::string_view(), currency, sign}) {
    if (text.starts_with(word)) {
      text.remove_prefix(word.size());
    } else if (text.ends_with(word)) {
      text.remove_suffix(word.size());
    }
    text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
    text = text.substr(0, text.find_last_not_of(' ') + 1);
  }
  return text;
}

// "1,200" gives "1200", if the groups have three digits.
std::string ungrouped(std::string digits, char mark) {
  for (auto at = std::ssize(digits) - 4; at > 0 && digits[std::size_t(at)] == mark; at -= 4) {
    digits.erase(std::size_t(at), 1);
  }
  return digits;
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

// "1,200" is refused, because some people mean 1.2 by it.
std::optional<std::int64_t> amount_in(std::string_view typed, std::string_view currency) {
  const std::string plain = folded(typed);
  const std::string_view text = without_currency(plain, currency);
  const std::size_t point = std::min(text.find_last_of(".,"), text.size());
  const char mark = text.substr(point).starts_with(',') ? '.' : point < text.size() ? ',' : ' ';
  std::string digits = ungrouped(ungrouped(std::string(text.substr(0, point)), ' '), mark);
  const std::size_t whole = digits.size();
  digits.append(text.substr(std::min(point + 1, text.size()))).resize(whole + 2, '0');
  if (whole == 0 || whole > 10 || text.size() > point + 3 ||
      digits.find_first_not_of("0123456789") != digits.npos) {
    return std::nullopt;
  }
  return std::stoll(digits);
}

std::string number_in(std::string_view text) {
  std::string number = folded(text);
  std::erase_if(number, [](char c) { return std::string_view(" \t-.").find(c) < 4; });
  return number;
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

}  // namespace lottery
