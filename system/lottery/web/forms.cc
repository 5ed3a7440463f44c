#include "system/lottery/web/forms.h"

#include <algorithm>

#include "system/lottery/accounts/unicode.h"

namespace lottery {
namespace {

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

}  // namespace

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

}  // namespace lottery
