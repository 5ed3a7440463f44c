#include "system/text/inert.h"

namespace traces {

std::string inert(std::string_view text) {
  std::string result;
  bool is_blank = true;  // the line has no visible ASCII yet; Unicode has many kinds of white space
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char c = text[at] == '\0' ? '?' : text[at];
    if (is_blank && text.substr(at).starts_with("::")) {
      result += "\\u003a";
    } else if (c == '[' && result.ends_with("##")) {
      result += "\\u005b";
    } else {
      result += c;
    }
    const auto byte = static_cast<unsigned char>(c);
    is_blank = c == '\n' || c == '\r' || (is_blank && (byte <= ' ' || byte >= 0x7F));
  }
  return result;
}

}  // namespace traces
