// The lines of a run that the debugger steps through: events, faults, what disks lose, processes
// that end, and violations. Where calls tell the story, each request and each answer is one too.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "properties/engine/processes/replays.h"
#include "traces/causes/rerun.h"
#include "traces/story/words.h"

namespace commands::debug {

class Lines {
 public:
  // `story` must outlive this object.
  explicit Lines(const story::Story& story);
  explicit Lines(const Rerun& run);

  std::size_t size() const { return lines_.size(); }
  story::Time_us time_of(std::size_t line) const { return lines_[line].at_us; }
  // Where a run pauses to show the state after the line. A task is atomic, so its lines share one.
  traces::Stop stop_of(std::size_t line) const;
  // How many lines lie before a run that is paused there.
  std::size_t count_before(const traces::Stop& stop) const;

  // Null: the line is something else.
  const story::Event* event_of(std::size_t line) const;
  const story::Span* fault_of(std::size_t line) const;
  const story::CallRow* call_of(std::size_t line) const { return lines_[line].call; }
  bool is_answer(std::size_t line) const { return lines_[line].is_answer; }
  bool is_violation(std::size_t line) const { return !lines_[line].step; }
  // The number of the last event up to the line, as `replay --break` counts them; 0: there is none.
  std::size_t last_event(std::size_t line) const;

  // Whether the line's words, or the name or members of its event, contain the text in any case.
  bool has(std::size_t line, const std::string& text);
  // With a line break.
  std::string text_of(std::size_t line, bool is_marked);
  story::Words& words() { return words_; }

 private:
  struct Line {
    story::Time_us at_us = 0;
    story::Place place = story::kNoPlace;
    std::optional<story::Step> step;  // null: a violation
    std::size_t violation = 0;
    std::optional<story::Line> words = {};  // made when they are first needed
    const story::CallRow* call = nullptr;
    bool is_answer = false;
  };

  const story::Line& words_of(std::size_t line);

  const story::Story& story_;
  story::Words words_;
  std::vector<Line> lines_;
};

}  // namespace commands::debug
