// The game of a scenario as people write it. docs/lottery/scenario-files.md documents the fields.
#pragma once

#include <cstdint>
#include <string>

#include "faults/input.h"
#include "system/lottery/protocol/game.h"

namespace properties {

// The game of scenarios that name none: eight winners among the tickets sold.
lottery::Game usual_game();

// Games in which a handful of tickets wins something.
enum class SmallGame : std::uint8_t { special, numbered, pick };
lottery::Game game_of(SmallGame game);

// `where` names the object in messages, `capacity` is that of the draw. Errors: faults::InputError,
// also for a game that the ledger would refuse.
lottery::Game game_from_json(const faults::Json& json, const std::string& where,
                             std::int64_t capacity);
faults::Json to_json(const lottery::Game& game);

}  // namespace properties
