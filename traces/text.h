// Text by fmt. Only its headers are used, and only by sources, so that who links these libraries
// does not need it.
#pragma once

#define FMT_HEADER_ONLY
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cstdio>
#include <map>

#include "faults/input.h"
#include "simnet/time.h"

namespace traces {

// Unlike fmt::print() they do not throw: a command goes on to save its findings when its output is
// full, and terminal::printed() reports that at the end.
template <class... Values>
void say(std::FILE* out, fmt::format_string<Values...> format, Values&&... values) {
  std::fputs(fmt::vformat(format, fmt::make_format_args(values...)).c_str(), out);
}
template <class... Values>
void say(fmt::format_string<Values...> format, Values&&... values) {
  say(stdout, format, std::forward<Values>(values)...);
}

inline double seconds(std::int64_t us) { return static_cast<double>(us) / 1e6; }
inline double seconds(simnet::Time time) {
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

// The text of a file or a report, with a line break at its end. Invalid UTF-8 is replaced.
inline std::string indented(const faults::Json& json) {
  return json.dump(2, ' ', false, faults::Json::error_handler_t::replace) + "\n";
}

template <class Things, class Make>
faults::Json json_list(const Things& things, const Make& make) {
  faults::Json list = faults::Json::array();
  for (const auto& thing : things) {
    list.push_back(make(thing));
  }
  return list;
}

}  // namespace traces
