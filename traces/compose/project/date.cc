#include "traces/compose/project/date.h"

#include <algorithm>
#include <cctype>

#include "system/text/text.h"

namespace compose {
namespace {

namespace chrono = std::chrono;

// The files of a guest are dated simnet::kUsualDate, and must not lie in its future. Numbers up to
// the last year are recognised as times when rows are compared.
constexpr chrono::year kFirstYear{2026};
constexpr chrono::year kLastYear{2035};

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

std::optional<chrono::seconds> date_in(std::string_view text) {
  const std::optional<std::string> digits = take(text, "0000-00-00");
  if (!digits) {
    return std::nullopt;
  }
  const chrono::year_month_day day = chrono::year(std::stoi(*digits)) /
                                     std::stoi(digits->substr(5)) / std::stoi(digits->substr(8));
  std::optional<chrono::seconds> time = chrono::seconds();
  std::optional<chrono::seconds> ahead_of_utc = chrono::seconds();
  if (take(text, "T") || take(text, " ")) {
    time = take_time(text);
  }
  if (take(text, "+")) {
    ahead_of_utc = take_time(text);
  } else if (take(text, "-")) {
    ahead_of_utc = take_time(text);
    ahead_of_utc = ahead_of_utc ? std::optional(-*ahead_of_utc) : std::nullopt;
  } else {
    take(text, "Z");
  }
  if (!text.empty() || !day.ok() || !time || !ahead_of_utc) {
    return std::nullopt;
  }
  return chrono::sys_days(day).time_since_epoch() + *time - *ahead_of_utc;
}

chrono::year_month_day day_of(chrono::seconds date) {
  return chrono::sys_days(chrono::floor<chrono::days>(date));
}

}  // namespace

chrono::seconds read_date(const Value& given) {
  const std::optional<chrono::seconds> date = date_in(given.text());
  if (!date || day_of(*date).year() < kFirstYear || day_of(*date).year() > kLastYear) {
    given.expected(fmt::format("a date from {} to {}, such as 2027-03-01 or 2027-03-01T12:00:00Z",
                               static_cast<int>(kFirstYear), static_cast<int>(kLastYear)));
  }
  return *date;
}

std::string date_text(chrono::seconds date) {
  const chrono::year_month_day day = day_of(date);
  const chrono::hh_mm_ss time(date - chrono::floor<chrono::days>(date));
  return fmt::format("{}-{:02}-{:02}T{:02}:{:02}:{:02}Z", static_cast<int>(day.year()),
                     static_cast<unsigned>(day.month()), static_cast<unsigned>(day.day()),
                     time.hours().count(), time.minutes().count(), time.seconds().count());
}

}  // namespace compose
