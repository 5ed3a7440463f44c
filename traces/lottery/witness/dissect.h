// Finds the messages of the lottery in the bytes of a connection. It knows the frames of the
// ledger's protocols and HTTP, and tells them apart by port (system/lottery/protocol/protocol.h).
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "traces/story/wire.h"

namespace witness {

// The story::Dissect of the lottery. Bytes that do not follow the protocol are returned as one
// message of kind "bytes".
std::optional<story::Dissected> dissect(std::string_view bytes, std::uint16_t port, bool request);

}  // namespace witness
