#include "traces/compose/project/date.h"

#include "system/input/date.h"
#include "system/text/text.h"

namespace compose {
namespace {

namespace chrono = std::chrono;

// The files of a guest are dated simnet::kUsualDate, and must not lie in its future. Numbers up to
// the last year are recognised as times when rows are compared.
constexpr chrono::year kFirstYear{2026};
constexpr chrono::year kLastYear{2035};

chrono::year_month_day day_of(chrono::seconds date) {
  return chrono::sys_days(chrono::floor<chrono::days>(date));
}

}  // namespace

chrono::seconds read_date(const Value& given) {
  const chrono::seconds date =
      chrono::floor<chrono::seconds>(input::parse_date(given.text()).value_or(chrono::seconds(0)));
  if (day_of(date).year() < kFirstYear || day_of(date).year() > kLastYear) {
    given.expected(fmt::format("a date from {} to {}, such as 2027-03-01 or 2027-03-01T12:00:00Z",
                               static_cast<int>(kFirstYear), static_cast<int>(kLastYear)));
  }
  return date;
}

std::string date_text(chrono::seconds date) {
  const chrono::year_month_day day = day_of(date);
  const chrono::hh_mm_ss time(date - chrono::floor<chrono::days>(date));
  return fmt::format("{}-{:02}-{:02}T{:02}:{:02}:{:02}Z", static_cast<int>(day.year()),
                     static_cast<unsigned>(day.month()), static_cast<unsigned>(day.day()),
                     time.hours().count(), time.minutes().count(), time.seconds().count());
}

}  // namespace compose
