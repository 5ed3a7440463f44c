#include "system/rpc/codec.h"

#include <algorithm>
#include <array>
#include <charconv>

namespace rpc {
namespace {

bool is_printable(char byte) { return byte >= ' ' && byte <= '~'; }

template <class Integer>
void append_digits(std::string& text, Integer value) {
  std::array<char, 20> digits;
  const char* const end = std::to_chars(digits.begin(), digits.end(), value).ptr;
  text.append(digits.data(), static_cast<std::size_t>(end - digits.data()));
}

}  // namespace

void detail::append_name(std::string& text, char separator, std::string_view name) {
  const std::size_t at = text.size();
  text.append(name.size() + 4, '"');
  text[at] = separator;
  name.copy(&text[at + 2], name.size());
  text.back() = ':';
}

void detail::append_integer(std::string& text, std::int64_t value) { append_digits(text, value); }
void detail::append_integer(std::string& text, std::uint64_t value) { append_digits(text, value); }

void append_json(std::string& text, std::string_view value) {
  const std::size_t before = text.size();
  text += '"';
  std::size_t from = 0;
  for (std::size_t at = 0; at < value.size(); ++at) {
    if (!is_printable(value[at])) {
      text.resize(before);
      text += Json(value).dump(-1, ' ', false, Json::error_handler_t::replace);
      return;
    }
    if (value[at] == '"' || value[at] == '\\') {
      text += value.substr(from, at - from);
      text += '\\';
      from = at;
    }
  }
  text += value.substr(from);
  text += '"';
}

}  // namespace rpc
