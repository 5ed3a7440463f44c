// The part of the page's data that says where the run parts from a passing one.
#pragma once

#include "faults/input.h"
#include "traces/story/story.h"

namespace view {

// Story::timeline and Story::race, as difference.js reads them. Null: the story has no timeline.
faults::Json timeline_data(const story::Story& story);

// The steps of the violation. Where calls tell the story, they are those of its timeline and race.
std::vector<story::Step> shown_steps(const story::Story& story, const story::Violation& violation);

}  // namespace view
