// Writes a story as one HTML page that includes its style, its scripts and its data. The page loads
// nothing else. docs/how-to/debug-a-seed.md says what it shows.
//
// The page treats its data as hostile, because notes, replies and names may contain anything. The
// data are packed into letters and digits, which cannot end the script element around them. The
// scripts add them to the page as text, never as markup.
//
// Limits:
// - The members of an event are cut after 1,200 bytes, the texts of a message after 400, and the
//   hosts of a fault after 12. `drawproof export --format jsonl` has everything.
// - If more than 1,400 messages are visible, an even selection of them is drawn. Messages of the
//   story and messages that never arrived are always drawn.
// - Screen readers cannot read a canvas. The tabs Story, Details, State and Run say in text what it
//   shows, and each selection is announced.
// - The page needs a browser of 2023 or later.
//
// Decisions:
// - A test checks that the scripts write texts only with `textContent`. The page's
//   Content-Security-Policy forbids every request.
// - There is no JavaScript library. A canvas and plain scripts are enough, and a dependency would
//   need maintenance and a licence.
// - The scripts share one scope and are joined in the order of `assets.cmake`, because modules
//   would need a bundler.
//
// Marks that would cover each other are drawn once, so a frame takes about the same time however
// much is visible. tests/traces/view/browser prints that time; the goal is 16 ms.
//
// failure-light.png and failure-dark.png show a shrunk double charge of the planted bug M25:
// `drawproof-M25 run --scenario quick --seeds 1..300 --stop-on S3` names a seed for new ones.
#pragma once

#include <string>
#include <string_view>

#include "traces/story/story.h"

namespace view {

// The same story gives the same bytes.
std::string page(const story::Story& story);

// Only the data of the page, as JSON.
std::string page_data(const story::Story& story);

// The text compressed (RFC 1951) and in base64 (RFC 4648): a tenth of its size.
std::string packed(const std::string& text);

// Escapes a text for the inside of an HTML element.
std::string html_text(std::string_view text);

}  // namespace view
