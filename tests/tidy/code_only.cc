#include "tests/tidy/code_only.h"

#include <algorithm>
#include <cctype>

namespace tidy {
namespace {

// Scans C++ and blanks what is not code. `position` is at the first character of
// a construct; each skip function returns the position behind it.
class Blanker {
 public:
  explicit Blanker(std::string_view text) : text_(text), out_(text) {}

  std::string run() {
    std::size_t at = 0;
    while (at < text_.size()) {
      if (looking_at(at, "//")) {
        at = blank(at, std::min(text_.find('\n', at), text_.size()));
      } else if (looking_at(at, "/*")) {
        at = blank(at, behind("*/", at + 2));
      } else if (looking_at(at, "R\"") && !identifier(at)) {
        at = raw_string(at);
      } else if (text_[at] == '"' || (text_[at] == '\'' && !identifier(at))) {
        at = literal(at);
      } else {
        ++at;
      }
    }
    return out_;
  }

 private:
  bool looking_at(std::size_t at, std::string_view what) const {
    return text_.substr(at, what.size()) == what;
  }
  // Is the character before an identifier or number (as in 1'000)?
  bool identifier(std::size_t at) const {
    return at > 0 &&
           (std::isalnum(static_cast<unsigned char>(text_[at - 1])) != 0 || text_[at - 1] == '_');
  }
  std::size_t behind(std::string_view what, std::size_t from) const {
    const std::size_t found = text_.find(what, from);
    return found == std::string_view::npos ? text_.size() : found + what.size();
  }
  std::size_t blank(std::size_t from, std::size_t to) {
    for (std::size_t i = from; i < to; ++i) {
      out_[i] = text_[i] == '\n' ? '\n' : ' ';
    }
    return to;
  }
  std::size_t literal(std::size_t at) {
    std::size_t end = at + 1;
    while (end < text_.size() && text_[end] != text_[at] && text_[end] != '\n') {
      end += text_[end] == '\\' ? 2 : 1;
    }
    end = std::min(end, text_.size());
    blank(at + 1, end);
    return std::min(end + 1, text_.size());
  }
  std::size_t raw_string(std::size_t at) {
    const std::size_t open = text_.find('(', at);
    if (open == std::string_view::npos) {
      return text_.size();
    }
    const std::string close = ")" + std::string(text_.substr(at + 2, open - at - 2)) + "\"";
    return blank(at, behind(close, open));
  }

  std::string_view text_;
  std::string out_;
};

}  // namespace

std::string code_only(std::string_view text) { return Blanker(text).run(); }

}  // namespace tidy
