// Text by fmt. Only its headers are used, and only by sources, so that who links these libraries
// does not need it.
#pragma once

#define FMT_HEADER_ONLY
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cstdio>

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

}  // namespace traces
