// The last lines that a program has printed, and which of them says why it failed.
#pragma once

#include <deque>
#include <string>

namespace compose {

class LastLines {
 public:
  void add(std::string line);

  // The last line that is not part of a stack trace or of a summary, which runtimes and test
  // runners print after the reason. Empty: it has printed nothing.
  std::string reason() const;
  // The last few, each indented and on a line of its own.
  std::string shown() const;

 private:
  std::deque<std::string> lines_;
};

}  // namespace compose
