// Finds messages in the bytes of programs whose protocol is not known. It is released and frozen:
// trials decode calls instead, which needs the state of each connection.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "traces/story/wire.h"

namespace story {

// A story::Dissect. What is sent at once is one message. The first line of HTTP (RFC 9112) tells
// whether it is a request or a reply. Other bytes are shown as text, as far as they are text.
std::optional<Dissected> dissect_plain(std::string_view bytes, std::uint16_t port, bool request);

}  // namespace story
