// Percent-encoding, as in URLs and forms (RFC 3986, section 2.1).
//
// Boost.URL does not fit: it refuses a whole text with one stray "%", which browsers and servers
// accept (WHATWG URL Standard, "percent-decode").
#pragma once

#include <charconv>
#include <string>
#include <string_view>

namespace traces {

// A plus sign stays one, and so does a "%" without two hexadecimal digits.
inline std::string percent_decoded(std::string_view text) {
  std::string decoded;
  for (std::size_t at = 0; at < text.size(); ++at) {
    unsigned char byte = 0;
    const char* const digits = text.data() + at + 1;
    const bool is_escape = text[at] == '%' && at + 2 < text.size() &&
                           std::from_chars(digits, digits + 2, byte, 16).ptr == digits + 2;
    decoded += is_escape ? static_cast<char>(byte) : text[at];
    at += is_escape ? 2 : 0;
  }
  return decoded;
}

}  // namespace traces
