#include "system/rpc/http_text.h"

#include <boost/beast/http/status.hpp>
#include <charconv>
#include <chrono>
#include <string_view>

namespace rpc {
namespace {

constexpr std::size_t kStart_bytes = 64;  // more than a start line and its line breaks take

std::size_t room_for(const Headers& headers) {
  std::size_t bytes = kStart_bytes;
  for (const auto& [name, value] : headers) {
    bytes += name.size() + value.size() + 4;
  }
  return bytes;
}

// A message that is passed on still has these headers from the connection on which it arrived. They
// do not hold for the next one.
bool belongs_to_the_connection(std::string_view name) {
  return name == "connection" || name == "content-length" || name == "transfer-encoding";
}

void append_headers(std::string& text, const Headers& headers) {
  for (const auto& [name, value] : headers) {
    if (!belongs_to_the_connection(name) &&
        value.find_first_of(std::string_view("\r\n\0", 3)) == std::string::npos) {
      text.append(name).append(": ").append(value).append("\r\n");
    }
  }
}

void append_body(std::string& text, const std::string& body) {
  text.append("Content-Length: ").append(std::to_string(body.size())).append("\r\n\r\n");
  text.append(body);
}

}  // namespace

std::string text_of(const HttpRequest& request) {
  std::string text;
  text.reserve(room_for(request.headers) + request.target.size() + request.body.size());
  text.append(request.method).append(" ").append(request.target).append(" HTTP/1.1\r\n");
  append_headers(text, request.headers);
  if (request.body.empty() && request.method != "POST" && request.method != "PUT") {
    return text.append("\r\n");
  }
  append_body(text, request.body);
  return text;
}

std::string text_of(const HttpResponse& response, bool keep_alive, Asker asker) {
  std::string text;
  text.reserve(room_for(response.headers) + response.body.size());
  const auto status = static_cast<unsigned>(response.status);
  const auto reason =
      boost::beast::http::obsolete_reason(boost::beast::http::int_to_status(status));
  text.append("HTTP/1.1 ").append(std::to_string(status)).append(" ");
  text.append(reason.data(), reason.size()).append("\r\n");
  append_headers(text, response.headers);
  if (!keep_alive) {
    text.append("Connection: close\r\n");
  } else if (asker.is_old) {
    text.append("Connection: keep-alive\r\n");
  }
  if (status < 200 || status == 204 || status == 304) {  // these have no length (RFC 9110, 8.6)
    return text.append("\r\n");
  }
  append_body(text, response.body);
  text.resize(text.size() - (asker.wants_no_body ? response.body.size() : 0));
  return text;
}

constexpr std::string_view kMonths = "JanFebMarAprMayJunJulAugSepOctNovDec";

std::string http_date(std::int64_t unix_s) {
  const std::chrono::sys_days day(std::chrono::days(unix_s / 86'400));
  const std::chrono::year_month_day date(day);
  const auto two = [](std::int64_t number) { return std::to_string(100 + number).substr(1); };
  const auto three = [](std::string_view names, std::size_t place) {
    return std::string(names.substr(3 * place, 3));
  };
  return three("SunMonTueWedThuFriSat", std::chrono::weekday(day).c_encoding()) + ", " +
         two(static_cast<unsigned>(date.day())) + " " +
         three(kMonths, static_cast<unsigned>(date.month()) - 1) +
         " " + std::to_string(static_cast<int>(date.year())) + " " + two(unix_s / 3600 % 24) + ":" +
         two(unix_s / 60 % 60) + ":" + two(unix_s % 60) + " GMT";
}

std::optional<std::int64_t> unix_s_of_http_date(const std::string& text) {
  if (text.size() != http_date(0).size()) {
    return std::nullopt;
  }
  const auto number = [&](std::size_t at) {
    unsigned value = 0;
    std::from_chars(text.data() + at, text.data() + std::min(at + 4, text.size()), value);
    return static_cast<int>(value);
  };
  const auto month = static_cast<int>(kMonths.find(text.substr(8, 3)) / 3 % 12) + 1;
  const std::chrono::year_month_day date = std::chrono::year(number(12)) / month / number(5);
  if (!date.ok() || date.year() < std::chrono::year(1970)) {
    return std::nullopt;
  }
  const auto time = std::chrono::sys_days(date) + std::chrono::hours(number(17)) +
                    std::chrono::minutes(number(20)) + std::chrono::seconds(number(23));
  const std::int64_t unix_s = time.time_since_epoch().count();
  return http_date(unix_s) == text ? std::optional(unix_s) : std::nullopt;
}

}  // namespace rpc
