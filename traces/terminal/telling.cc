#include "traces/terminal/telling.h"

#include "system/text/json_text.h"
#include "traces/terminal/colour.h"
#include "traces/terminal/paper.h"
#include "system/text/text.h"

namespace terminal {
namespace {

constexpr std::size_t kIndent = 22;       // time and name stand before a step
constexpr std::size_t kStep_bytes = 240;  // the end of a longer step is seldom worth its lines

}  // namespace

std::string Telling::paint(const char* colour, const std::string& text) const {
  return colour_ ? colour + text + kPlain : text;
}

void Telling::head(const std::string& headline, const std::string& place, const std::string& what) {
  const std::size_t used = columns_of(headline) + columns_of(place);
  text_ += paint(kRed, headline) + std::string(used + 2 <= width_ ? width_ - used : 2, ' ') +
           paint(kDim, place) + "\n";
  text_ += paint(kBold, wrapped(harmless(what), width_, 0, 0)) + "\n\n";
}

std::size_t Telling::begin_step(const story::Line& line, bool marked) {
  const std::string who = harmless(line.who);
  const std::size_t room = kIndent - 11;
  const std::string gap(columns_of(who) < room ? room - columns_of(who) : 1, ' ');
  text_ += fmt::format("{}{:6.1f} s  ", marked ? ">" : " ", traces::seconds(line.at_us)) +
           paint(line.who == "FAULT" ? kRed : kBold, who) + gap;
  return 11 + columns_of(who) + gap.size();
}

void Telling::step(const story::Line& line, bool marked) {
  const std::size_t used = begin_step(line, marked);
  const std::string what = traces::shortened(harmless(line.what), kStep_bytes) +
                           (line.more.empty() ? "" : ", " + harmless(line.more));
  text_ += wrapped(what, width_, kIndent, used) + "\n";
}

void Telling::whole_step(const story::Line& line) {
  begin_step(line, false);
  text_ += harmless(line.what + (line.more.empty() ? "" : ", " + line.more)) + "\n";
}

}  // namespace terminal
