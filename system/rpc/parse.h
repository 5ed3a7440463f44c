// Json::parse(), compiled once. Each unit that calls it directly takes seconds longer to build.
#pragma once

#include <string_view>

#include "system/rpc/codec.h"

namespace rpc {

// Throws Json::exception if the text is not JSON.
Json parse(std::string_view text);

// Returns a value that is_discarded() if the text is not JSON.
Json try_parse(std::string_view text);

}  // namespace rpc
