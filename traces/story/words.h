// Tells a story in words, for people who read a terminal. The words are the system's own
// (narration.h) or in words.js; the page of `drawproof view` uses both, too.
#pragma once

#include <string>
#include <string_view>

#include "faults/input.h"
#include "system/script/script.h"
#include "traces/story/answers.h"
#include "traces/story/story.h"

namespace story {

std::string_view words_script();  // the text of words.js

// What happened in one step.
struct Line {
  Time_us at_us = 0;
  std::string who;   // a host, several hosts, or FAULT
  std::string what;  // what it does, as a predicate
  std::string more;  // how long it took, whether it was lost; may be empty
};

class Words {
 public:
  // `story` must outlive this object.
  explicit Words(const Story& story);

  // What it means when the property is violated, as a sentence without its full stop.
  std::string headline(std::string_view property);
  Line line(const Step& step);
  Line line_of(const Span& span);  // which need not be one of the story

 private:
  Line told(Time_us at_us, faults::Json step, const std::vector<HostIndex>& hosts);

  const Story& story_;
  script::Script script_;
  const Answers answers_;
};

}  // namespace story
