// What the rows of a trail are chosen from.
#pragma once

#include <cstddef>
#include <map>
#include <vector>

#include "traces/lottery/trail/entries.h"
#include "traces/lottery/trail/notes.h"
#include "traces/lottery/trail/phrases.h"
#include "traces/lottery/trail/rows.h"
#include "traces/lottery/trail/subject.h"
#include "traces/story/call_rows.h"

namespace trail {

// From an answer to the command that rests on it.
inline constexpr story::Time_us kAtOnce_us = 100'000;

struct Sources {
  const story::Story& story;
  const story::Violation& violation;
  story::Time_us until_us;  // the violation, or a little later
  const Notes& notes;
  const std::vector<Entry>& entries;
  const Subject& subject;
  const Phrases& phrases;
  const std::vector<story::CallRow>& calls;  // one for each of Story::calls, as its caller saw it

  bool is_bank(story::HostIndex host) const { return trail::is_bank(story, host); }
  const std::string& caller_of(const story::CallRow& row) const {
    return story.hosts[row.caller].name;
  }
  const calls::Call& call(std::size_t index) const { return (*story.calls)[index]; }
};

// The calls on which commands rest, by their indices, with the kinds of the rows of those commands.
using Bases = std::map<std::size_t, Row::Kind>;

}  // namespace trail
