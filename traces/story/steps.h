// The order of steps.
#pragma once

#include <algorithm>
#include <tuple>
#include <vector>

#include "traces/story/story.h"

namespace story {

// When it begins.
inline Time_us time_of(const Story& story, const Step& step) {
  return step.of == Step::Of::event     ? story.events[step.index].at_us
         : step.of == Step::Of::message ? story.messages[step.index].sent_us
                                        : story.spans[step.index].from_us;
}

inline Place place_of(const Story& story, const Step& step) {
  return step.of == Step::Of::event  ? story.events[step.index].place
         : step.of == Step::Of::span ? story.spans[step.index].place
                                     : kNoPlace;
}

// An event has its place when the digest has counted it, so a span of the same place is later.
inline void sort_steps(const Story& story, std::vector<Step>& steps) {
  std::ranges::sort(steps, {}, [&](const Step& step) {
    return std::tuple(time_of(story, step), place_of(story, step), step.of, step.index);
  });
}

}  // namespace story
