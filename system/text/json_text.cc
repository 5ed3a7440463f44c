#include "system/text/json_text.h"

#include "system/input/utf8.h"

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
  return text.substr(0, input::start_of_character(text, bytes_max)) + "...";
}

}  // namespace traces
