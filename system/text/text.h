// Text for reports. Only sources include it, for the reason that system/input/format.h gives.
#pragma once

#include <chrono>
#include <map>

#include "system/input/input.h"
#include "system/input/say.h"
#include "system/text/inert.h"

namespace traces {

using input::indented;

// As input::say(), but no text can give commands to a CI job. Commands print only through these.
template <class... Values>
void say(std::FILE* out, fmt::format_string<Values...> format, Values&&... values) {
  input::say(out, "{}", inert(fmt::vformat(format, fmt::make_format_args(values...))));
}
template <class... Values>
void say(fmt::format_string<Values...> format, Values&&... values) {
  traces::say(stdout, format, std::forward<Values>(values)...);
}

inline double seconds(std::int64_t us) { return static_cast<double>(us) / 1e6; }
template <class Clock>
double seconds(std::chrono::time_point<Clock> time) {
  return std::chrono::duration<double>(time.time_since_epoch()).count();
}

// The title, then each name with its count; without a line break.
template <class Counts>
std::string counts_text(const char* title, const Counts& counts) {
  std::string text = fmt::format("{:14}", title);
  for (const auto& [name, count] : counts) {
    text += fmt::format(" {} {} ", name, count);
  }
  return text;
}

// Replaces each character that is a key of `by`.
inline std::string escaped(std::string_view text, const std::map<char, std::string_view>& by) {
  std::string result;
  for (const char& c : text) {
    const auto found = by.find(c);
    result += found == by.end() ? std::string_view(&c, 1) : found->second;
  }
  return result;
}

template <class Things, class Make>
input::Json json_list(const Things& things, const Make& make) {
  input::Json list = input::Json::array();
  for (const auto& thing : things) {
    list.push_back(make(thing));
  }
  return list;
}

}  // namespace traces
