// What commands print.
#pragma once

#include <cstdio>

#include "system/input/format.h"
#include "system/input/input.h"

namespace input {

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

// The text of a file or a report, with a line break at its end. Invalid UTF-8 is replaced.
inline std::string indented(const Json& json) {
  return json.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace input
