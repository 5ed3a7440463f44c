#include "system/rpc/event.h"

#include "system/rpc/parse.h"

namespace rpc {

Json opened(const std::string& text) {
  Json json = try_parse(text);
  return json.is_structured() ? json : Json(text);
}

std::string text_of(const Json& json) {
  return json.dump(-1, ' ', false, Json::error_handler_t::replace);
}

}  // namespace rpc
