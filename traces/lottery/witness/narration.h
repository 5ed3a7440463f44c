// How the lottery's runs are told: as release 0.2.0 did, with the words and properties since.
#pragma once

#include <string_view>

#include "traces/story/released/narration.h"

namespace witness {

story::Narration narration();

std::string_view words_script();  // the text of words.js

using story::released::is_terminal;

}  // namespace witness
