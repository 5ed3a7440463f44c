// Which tickets win, read from the published terms of a game (protocol/game.h). It shares nothing
// with the ledger or the reference, so it does not share a misreading that both have.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "system/lottery/protocol/draw_messages.h"
#include "system/lottery/protocol/game.h"

namespace properties {

// `drawn`: the digits, the numbers, or the winning tickets in the order of their places.
bool wins_by_terms(const lottery::Game& game, std::size_t tier,
                   const std::vector<std::int64_t>& drawn, const lottery::TicketRow& ticket);

}  // namespace properties
