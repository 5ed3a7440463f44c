#include "simnet/calls/leases.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <cmath>
#include <vector>

#include "simnet/calls/bytes.h"
#include "simnet/calls/sql_effects.h"
#include "system/input/date.h"

namespace calls {
namespace {

using Milliseconds = double;

constexpr Milliseconds kSecond = 1000;
constexpr Milliseconds kMinute = 60 * kSecond;
constexpr Milliseconds kHour = 60 * kMinute;
constexpr Milliseconds kDay = 24 * kHour;
// A shorter time is taken for the present. A longer one is no lease, or the number is no time.
constexpr Milliseconds kShortestLease = 100;
constexpr Milliseconds kLongestLease = 7 * kDay;

constexpr std::string_view kClocks =
    " CLOCK_TIMESTAMP CURRENT_TIMESTAMP LOCALTIMESTAMP NOW STATEMENT_TIMESTAMP SYSDATE "
    "TRANSACTION_TIMESTAMP UNIX_TIMESTAMP UTC_TIMESTAMP ";

// Takes the number at the beginning of the text, and the spaces after it.
std::optional<double> take_number(std::string_view& text) {
  double number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc() || !std::isfinite(number)) {
    return std::nullopt;
  }
  text.remove_prefix(static_cast<std::size_t>(end - text.data()));
  text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
  return number;
}

// 0: it is no number.
double number_or_0(std::string_view text) {
  const double number = take_number(text).value_or(0);
  return text.empty() ? number : 0;
}

// 0: it is no unit.
Milliseconds unit_of(std::string_view word) {
  constexpr std::array<std::pair<std::string_view, Milliseconds>, 5> kUnits{{
      {" MS MSEC MSECS MILLISECOND MILLISECONDS ", 1},
      {" S SEC SECS SECOND SECONDS ", kSecond},
      {" M MIN MINS MINUTE MINUTES ", kMinute},
      {" H HR HRS HOUR HOURS ", kHour},
      {" D DAY DAYS ", kDay},
  }};
  for (const auto& [names, length] : kUnits) {
    if (is_listed({Token::Kind::word, upper_case(word)}, names)) {
      return length;
    }
  }
  return 0;
}

// "90 seconds", "1 min 30 s" or "00:01:30". 0: it is something else.
Milliseconds interval_in(std::string_view text) {
  Milliseconds sum = 0;
  for (Milliseconds clock_unit = kHour; const std::optional<double> number = take_number(text);) {
    if (text.starts_with(':') || clock_unit < kHour) {
      sum += *number * clock_unit;
      clock_unit /= 60;
      text.remove_prefix(text.starts_with(':') ? 1 : 0);
      continue;
    }
    const std::size_t end = std::min(text.find(' '), text.size());
    sum += *number * unit_of(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return text.empty() ? sum : 0;
}

// "2026-01-01 00:00:05.5", also with a T. Guests live in UTC. 0: it is something else.
Milliseconds timestamp_in(std::string_view text) {
  const std::optional<std::chrono::microseconds> time = input::parse_date(text);
  return time ? std::chrono::duration<Milliseconds, std::milli>(*time).count() : 0;
}

// The number that the term at `place` is multiplied with. 1: there is none.
double factor_at(SqlTerms terms, std::size_t place) {
  const std::size_t begin = place > 0 && terms[place - 1].is("INTERVAL") ? place - 1 : place;
  if (begin > 1 && terms[begin - 1].is("*")) {
    return number_or_0(terms[begin - 2].text);
  }
  return place + 2 < terms.size() && terms[place + 1].is("*") ? number_or_0(terms[place + 2].text)
                                                              : 1;
}

void add_times_until(std::string_view text, Milliseconds now, std::vector<Milliseconds>& times) {
  const double number = number_or_0(text);
  times.insert(times.end(), {timestamp_in(text) - now, (number * kSecond) - now, number - now});
}

void add_times_of_statement(SqlTerms terms, Milliseconds now, std::vector<Milliseconds>& times) {
  const bool reads_clock =
      std::ranges::any_of(terms, [](const SqlTerm& it) { return is_listed(it, kClocks); });
  for (std::size_t i = 0; i < terms.size(); ++i) {
    if (terms[i].kind != Token::Kind::literal) {
      continue;
    }
    add_times_until(terms[i].text, now, times);
    if (!reads_clock) {
      continue;
    }
    const double number = number_or_0(terms[i].text);
    times.push_back(interval_in(terms[i].text) * factor_at(terms, i));
    if (i + 1 < terms.size() && terms[i + 1].kind == Token::Kind::word) {  // INTERVAL 3 SECOND
      times.push_back(number * unit_of(terms[i + 1].text));
    }
    if (i > 2 && terms[i - 1].is(">") && terms[i - 2].is("=")) {  // make_interval(secs => 3)
      times.push_back(number * unit_of(terms[i - 3].text));
    }
  }
}

std::vector<Milliseconds> times_of_redis(const Request& request, Milliseconds now) {
  std::vector<std::string> words{request.operation};
  for (const Parameter& parameter : request.parameters) {
    words.push_back(upper_case(parameter.value.value_or("")));
  }
  const auto number_at = [&](std::size_t place) {
    return place < words.size() ? number_or_0(words[place]) : 0;
  };
  std::vector<Milliseconds> times;
  for (std::size_t i = 0; i < words.size(); ++i) {
    add_times_until(words[i], now, times);
    const SqlTerm word{Token::Kind::word, words[i]};
    const Milliseconds unit = words[i].starts_with('P') ? 1 : kSecond;
    const Milliseconds since = words[i].ends_with("AT") ? now : 0;
    if (is_listed(word, " EX EXAT PX PXAT ")) {
      times.push_back((number_at(i + 1) * unit) - since);
    } else if (i == 0 && is_listed(word, " EXPIRE EXPIREAT PEXPIRE PEXPIREAT PSETEX SETEX ")) {
      times.push_back((number_at(2) * unit) - since);
    }
  }
  // The scripts of libraries for locks take the time as their last argument. Most have it in
  // milliseconds, so that is assumed of a script that is called by its hash or name.
  const auto script_has = [&](const char* part) {
    return words.size() > 1 && words[0].starts_with("EVAL") &&
           words[1].find(part) != std::string::npos;
  };
  if (script_has("PEXPIRE") || script_has("PSETEX") || script_has("'PX'") || script_has("\"PX\"") ||
      words[0] == "EVALSHA" || words[0] == "FCALL") {
    times.push_back(number_at(words.size() - 1));
  } else if (script_has("EXPIRE") || script_has("SETEX") || script_has("'EX'") ||
             script_has("\"EX\"")) {
    times.push_back(number_at(words.size() - 1) * kSecond);
  }
  return times;
}

}  // namespace

std::optional<std::int64_t> lease_ms_of(const Call& call, std::int64_t now_ms) {
  const auto now = static_cast<Milliseconds>(now_ms);
  std::vector<Milliseconds> times;
  if (call.protocol == Protocol::redis) {
    times = times_of_redis(call.request, now);
  } else if (call.is_to_database()) {
    const Dialect dialect = call.protocol == Protocol::mysql ? Dialect::mysql : Dialect::postgres;
    for (const std::vector<SqlTerm>& terms : terms_of_statements(call.request, dialect)) {
      add_times_of_statement(terms, now, times);
    }
  }
  std::erase_if(times,
                [](Milliseconds it) { return !(it >= kShortestLease && it <= kLongestLease); });
  return times.empty() ? std::nullopt : std::optional(std::llround(std::ranges::max(times)));
}

bool is_lease_a_deadline(const Call& call, std::int64_t now_ms) {
  return lease_ms_of(call, now_ms) != lease_ms_of(call, now_ms - 1);
}

}  // namespace calls
