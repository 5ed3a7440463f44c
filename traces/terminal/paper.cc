#include "traces/terminal/paper.h"

#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>

#include "system/input/utf8.h"

namespace terminal {

std::size_t paper_width() {
  winsize size{};
  if (isatty(STDOUT_FILENO) != 1 || ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) != 0 ||
      size.ws_col == 0) {
    return 100;
  }
  return std::clamp<std::size_t>(size.ws_col, 80, 160);
}

std::size_t columns_of(std::string_view text) { return input::count_characters(text); }

std::string wrapped(std::string_view text, std::size_t width, std::size_t indent,
                    std::size_t used) {
  std::string lines;
  std::size_t column = used;
  bool begins = true;  // no word stands in this line yet
  while (!text.empty()) {
    const std::size_t end = std::min(text.find(' '), text.size());
    const std::string_view word = text.substr(0, end);
    const std::size_t needs = columns_of(word) + (begins ? 0 : 1);
    if (!begins && column + needs > width) {
      lines += '\n' + std::string(indent, ' ');
      column = indent;
      begins = true;
    }
    lines += (begins ? "" : " ") + std::string(word);
    column += columns_of(word) + (begins ? 0 : 1);
    begins = false;
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return lines;
}

}  // namespace terminal
