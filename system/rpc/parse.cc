#include "system/rpc/parse.h"

namespace rpc {

Json parse(std::string_view text) { return Json::parse(text); }

Json try_parse(std::string_view text) { return Json::parse(text, nullptr, false); }

}  // namespace rpc
