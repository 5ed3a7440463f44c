// How release 0.2.0 told every story: with the words, weights and tables of the lottery. A story
// without a narration is still told so. This folder is frozen, and its header is not installed; new
// words of the lottery belong in traces/lottery/witness.
#pragma once

#include <string_view>
#include <vector>

#include "traces/story/story.h"

namespace story::released {

// `more_words`: a script that runs after words.js. The result and its copies share one engine, so
// they belong to one thread.
Narration narration(std::string_view more_words = {});

// Its parts that have files of their own.
std::string_view words_script();  // the text of words.js
std::vector<Table> tables_of(const Story& story);

// Whether a purchase in this state is over.
constexpr bool is_terminal(std::string_view state) {
  return state != "HELD" && state != "CHARGING" && state != "ABANDONING" && state != "REFUNDING";
}

}  // namespace story::released
