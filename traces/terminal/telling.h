// Tells on a terminal what led to a failure.
#pragma once

#include <cstddef>
#include <string>

#include "traces/story/words.h"

namespace terminal {

class Telling {
 public:
  // For a paper of `width` columns. `colour`: with the terminal's colours.
  Telling(std::size_t width, bool colour) : width_(width), colour_(colour) {}

  // `place`: what failed where, such as "S3 in quick, seed 7". `what`: the violation.
  void head(const std::string& headline, const std::string& place, const std::string& what);
  // `marked`: with a sign in front.
  void step(const story::Line& line, bool marked = false);
  // The same, however long it is, and without a break.
  void whole_step(const story::Line& line);
  void add(const std::string& text) { text_ += text; }

  std::size_t width() const { return width_; }
  std::string take() { return std::move(text_); }

 private:
  // Adds the time and the name, and returns how many columns they take.
  std::size_t begin_step(const story::Line& line, bool marked);
  std::string paint(const char* colour, const std::string& text) const;

  const std::size_t width_;
  const bool colour_;
  std::string text_;
};

}  // namespace terminal
