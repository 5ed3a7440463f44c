#include "system/text/json_text.h"

namespace traces {

std::string dumped(const input::Json& json) {
  return json.dump(-1, ' ', false, input::Json::error_handler_t::replace);
}

std::string legible(const std::string& text) {
  return input::Json::parse(dumped(text)).get<std::string>();
}

std::string shortened(const std::string& text, std::size_t bytes_max) {
  if (text.size() <= bytes_max) {
    return text;
  }
  std::size_t end = bytes_max;
  while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xC0) == 0x80) {
    --end;
  }
  return text.substr(0, end) + "...";
}

}  // namespace traces
