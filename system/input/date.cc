#include "system/input/date.h"

#include <algorithm>
#include <cctype>
#include <string>

namespace input {
namespace {

namespace chrono = std::chrono;

// Takes as many characters as `form` has, if they fit it. In the form, 0 stands for any digit.
std::optional<std::string> take(std::string_view& text, std::string_view form) {
  const std::string part(text.substr(0, form.size()));
  const auto fits = [](unsigned char c, char wanted) {
    return wanted == '0' ? std::isdigit(c) != 0 : std::toupper(c) == wanted;
  };
  if (!std::ranges::equal(part, form, fits)) {
    return std::nullopt;
  }
  text.remove_prefix(form.size());
  return part;
}

// "12:30" or "12:30:00". Null: the text does not begin with that.
std::optional<chrono::seconds> take_time(std::string_view& text) {
  const std::optional<std::string> time = take(text, "00:00");
  const std::string second = take(text, ":00").value_or(":00").substr(1);
  if (!time || *time >= "24" || time->substr(3) >= "60" || second >= "60") {
    return std::nullopt;
  }
  return chrono::hours(std::stoi(*time)) + chrono::minutes(std::stoi(time->substr(3))) +
         chrono::seconds(std::stoi(second));
}

chrono::microseconds take_fraction(std::string_view& text) {
  chrono::microseconds fraction(0);
  chrono::microseconds unit = chrono::seconds(1);
  if (take(text, ".")) {
    while (const std::optional<std::string> digit = take(text, "0")) {
      unit /= 10;
      fraction += unit * std::stoi(*digit);
    }
  }
  return fraction;
}

// How far the time is ahead of UTC. PostgreSQL leaves out the minutes, and strftime() the colon.
// Null: it is out of range.
std::optional<chrono::seconds> take_offset(std::string_view& text) {
  const int sign = text.starts_with('-') ? -1 : 1;
  if (!take(text, "+") && !take(text, "-")) {
    if (!take(text, "Z")) {
      take(text, " UTC");
    }
    return chrono::seconds(0);
  }
  const std::optional<std::string> hours = take(text, "00");
  const std::string minutes = text.starts_with(':') ? take(text, ":00").value_or(":60").substr(1)
                                                    : take(text, "00").value_or("00");
  take(text, ":00");  // no time zone of today has seconds
  if (!hours || *hours >= "24" || minutes >= "60") {
    return std::nullopt;
  }
  return sign * (chrono::hours(std::stoi(*hours)) + chrono::minutes(std::stoi(minutes)));
}

}  // namespace

std::optional<chrono::microseconds> parse_date(std::string_view text) {
  const std::optional<std::string> digits = take(text, "0000-00-00");
  if (!digits) {
    return std::nullopt;
  }
  const chrono::year_month_day day = chrono::year(std::stoi(*digits)) /
                                     std::stoi(digits->substr(5)) / std::stoi(digits->substr(8));
  const std::optional<chrono::seconds> time =
      take(text, "T") || take(text, " ") ? take_time(text) : chrono::seconds(0);
  const chrono::microseconds fraction = take_fraction(text);
  const std::optional<chrono::seconds> offset = take_offset(text);
  if (!text.empty() || !day.ok() || !time || !offset) {
    return std::nullopt;
  }
  return chrono::sys_days(day).time_since_epoch() + *time + fraction - *offset;
}

}  // namespace input
