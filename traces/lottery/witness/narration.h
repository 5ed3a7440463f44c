// How the lottery's runs are told: its words, the weights of its events, and its tables.
#pragma once

#include <string_view>
#include <vector>

#include "traces/story/story.h"

namespace witness {

// The result and its copies share one script engine, so they belong to one thread.
story::Narration narration();

// Its parts that have files of their own.
std::string_view words_script();  // the text of words.js
std::vector<story::Table> tables_of(const story::Story& story);

// Whether a purchase in this state is over.
constexpr bool is_terminal(std::string_view state) {
  return state != "HELD" && state != "CHARGING" && state != "ABANDONING" && state != "REFUNDING";
}

}  // namespace witness
