// Finds the phrases of a page (system/lottery/simulated/player/screen_reader.h), and writes amounts
// as pages do.
//
// Limits:
// - The properties find what a page says by its words. Who changes the words of a page must change
//   them here, and in the player.
// - Players run only the part of the script that sends forms. What the script of a page keeps and
// shows is judged by S19, S35 and
//   S49, and `tests/e2e/website` runs both in a browser.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "system/lottery/protocol/player_events.h"

namespace properties::page_text {

bool has(std::string_view text, std::string_view words);
// What follows the first `begin`, up to `end` or the end of its line. Empty without a `begin`.
std::string between(std::string_view text, std::string_view begin, std::string_view end = "\n");
std::vector<std::string> lines_that_begin(std::string_view text, std::string_view begin);

std::string grouped(std::int64_t number);  // "1,000,000"
std::string euros(std::int64_t amount);    // "€1,000.50" for 100050

// "player-1's page /account", with which a violation begins.
std::string name_of(const lottery::PlayerRead& read);

}  // namespace properties::page_text
