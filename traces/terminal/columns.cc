#include "traces/terminal/columns.h"

#include <algorithm>

#include "system/text/text.h"
#include "traces/terminal/paper.h"

namespace terminal {
namespace {

constexpr std::size_t kMargin = 4;
constexpr std::size_t kGap = 2;
constexpr std::size_t kHanging = 2;  // the indent of the further lines of a row

std::string cut_to_columns(std::string text, std::size_t most) {
  if (columns_of(text) <= most) {
    return text;
  }
  std::size_t end = 0;
  while (columns_of(std::string_view(text).substr(0, end + 1)) < most) {
    ++end;
  }
  return text.substr(0, end) + "…";
}

}  // namespace

std::string race_text(const story::Race& race, std::size_t width) {
  const std::size_t each = (width - kMargin) / race.columns.size();
  std::string titles(kMargin, ' ');
  std::string rules = titles;
  for (const std::string& title : race.columns) {
    const std::string shown = cut_to_columns(harmless(title), each - kGap);
    titles += shown + std::string(each - columns_of(shown), ' ');
    rules += std::string(each - kGap, '-') + std::string(kGap, ' ');
  }
  std::string text;
  for (const std::string& line : {titles, rules}) {
    text += line.substr(0, line.find_last_not_of(' ') + 1) + "\n";
  }
  for (const story::Race::Row& row : race.rows) {
    const std::size_t left = kMargin + (row.column * each);
    const std::string words = row.call + (row.answer.empty() ? "" : " → " + row.answer);
    text += std::string(left, ' ') +
            wrapped(harmless(words), left + each - kGap, left + kHanging, left) + "\n";
  }
  if (race.left_out > 0) {
    text += fmt::format("{:{}}({} other call{} of these requests)\n", "", kMargin, race.left_out,
                        race.left_out == 1 ? "" : "s");
  }
  return text;
}

}  // namespace terminal
