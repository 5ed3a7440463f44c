#include "traces/terminal/timeline.h"

#include <algorithm>

#include "system/text/text.h"
#include "traces/terminal/colour.h"
#include "traces/terminal/paper.h"

namespace terminal {
namespace {

using run_diff::Timeline;

std::string timeline_legend(const Timeline& timeline) {
  std::vector<std::string> parts;
  for (const auto& [mark, meaning] : {std::pair(Timeline::Mark::added, "only in the failing run"),
                                      {Timeline::Mark::missing, "only in the passing one"},
                                      {Timeline::Mark::changed, "another answer or order"}}) {
    if (std::ranges::count(timeline.rows, mark, &Timeline::Row::mark) != 0) {
      parts.push_back(fmt::format("{} {}", sign_of(mark), meaning));
    }
  }
  if (parts.empty() && !timeline.is_whole_story) {
    return "The calls and rows that it concerns:";
  }
  return parts.empty() ? ""
                       : fmt::format("Compared with {}, which passes ({}):", timeline.passing_run,
                                     fmt::join(parts, ", "));
}

std::string timeline_row(const Timeline::Row& row, std::size_t width, bool colour) {
  const std::string left =
      fmt::format("{} {:7.3f} s {:1} {}", sign_of(row.mark), traces::seconds(row.at_us),
                  row.request, row.is_nested ? "  " : "");
  const std::string who = harmless(row.who);
  const char* const tone = row.who == "FAULT" || row.mark != Timeline::Mark::none ? kRed : kBold;
  return left + (colour ? tone + who + kPlain : who) + "  " +
         wrapped(harmless(words_of(row)), width, Timeline::kHanging, columns_of(left + who) + 2) +
         "\n";
}

}  // namespace

std::string wrong_rows_text(const Timeline& timeline, std::size_t width) {
  if (timeline.wrong_rows.empty()) {
    return {};
  }
  std::string text =
      timeline.passing_run.empty() ? "The rows that it concerns:\n" : "The rows that differ:\n";
  for (const std::string& row : timeline.wrong_rows) {
    text += "  " + wrapped(harmless(row), width, 4, 2) + "\n";
  }
  return text + "\n";
}

std::string timeline_text(const Timeline& timeline, std::size_t width, bool colour) {
  std::string text = timeline_legend(timeline);
  if (!text.empty()) {
    text = wrapped(text, width, 0, 0) + "\n\n";
  }
  for (const Timeline::Row& row : timeline.rows) {
    text += timeline_row(row, width, colour);
  }
  if (!timeline.other_writes.empty()) {
    text += "  " + wrapped(harmless(timeline.other_writes), width, 2, 2) + "\n";
  }
  for (const Timeline::StackTrace& trace : timeline.stack_traces) {
    text += fmt::format("\nStack trace    of {} at {:.3f} s\n", harmless(trace.host),
                        traces::seconds(trace.at_us));
    for (const std::string& line : trace.lines) {
      text += line.empty() ? "\n" : "    " + harmless(line) + "\n";
    }
  }
  return text;
}

}  // namespace terminal
