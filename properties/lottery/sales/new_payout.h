#pragma once

#include <string>

#include "properties/lottery/reference/reference.h"

namespace properties {

// The command at this place of the entry, if the ledger has made a payout for it. Null also for a
// repeated request, whose reply names the payout of an earlier place.
inline const lottery::Withdraw* new_payout_at(const Folded& folded, std::size_t place,
                                              const lottery::CommandReply& reply) {
  const std::string id =
      "\"w" + std::to_string(folded.entry.index) + "." + std::to_string(place) + "\"";
  return reply.status < 300 && reply.body.find(id) != std::string::npos
             ? std::get_if<lottery::Withdraw>(&folded.entry.commands[place])
             : nullptr;
}

}  // namespace properties
