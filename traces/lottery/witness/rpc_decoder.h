// The calls in the lottery's own frames (system/rpc/frame.h).
#pragma once

#include "simnet/calls/decoder.h"

namespace witness {

// For calls::Log. It decodes the calls to a ledger, and those between a controller and an edge.
// Null for any other port.
std::unique_ptr<calls::Decoder> rpc_decoder(std::uint16_t port, calls::Listener& listener);

}  // namespace witness
