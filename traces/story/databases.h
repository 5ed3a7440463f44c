// Messages of PostgreSQL and Redis in words, for dissect_plain().
#pragma once

#include <optional>
#include <string_view>

#include "traces/story/wire.h"

namespace story {

// `bytes`: of one write. Null: it is no such message.
std::optional<Dissected> dissect_database(std::string_view bytes, bool request);

}  // namespace story
