#include "traces/lottery/trail/rows.h"

#include <algorithm>

#include "system/text/text.h"
#include "traces/explain/short_text.h"
#include "traces/lottery/trail/phrases.h"

namespace trail {
namespace {

using Kind = Row::Kind;

std::size_t lines_of(const Row& row) {
  constexpr std::size_t kColumns = 78;  // of 100, beside the time and the host
  const story::Line& line = row.step.line;
  return run_diff::lines_of_words(line.what + (line.more.empty() ? "" : ", " + line.more),
                                  kColumns);
}

// The last row counts as much as the first one of a kind that is four steps higher.
std::size_t worth_of(const Row& row, std::size_t place, std::size_t rows) {
  constexpr std::size_t kKindsPerRun = 4;
  return row.kind == Kind::essential
             ? SIZE_MAX
             : (static_cast<std::size_t>(row.kind) * rows) + (kKindsPerRun * place);
}

// The last of equal rows stays, because it is the one that a decision may have followed.
std::vector<Row> without_repeats(const std::vector<Row>& rows) {
  struct Repeats {
    Row last;
    story::Time_us first_us = 0;
    std::size_t times = 1;
  };
  std::vector<Repeats> kept;
  std::ptrdiff_t since_change = 0;
  for (const Row& row : rows) {
    Repeats next{.last = row, .first_us = row.step.line.at_us};
    const auto same = std::find_if(kept.begin() + since_change, kept.end(), [&](const Repeats& it) {
      return it.last.step.line.what == row.step.line.what;
    });
    if (same != kept.end()) {
      next.first_us = same->first_us;
      next.times += same->times;
      next.last.kind = std::max(row.kind, same->last.kind);
      kept.erase(same);
    }
    kept.push_back(std::move(next));
    since_change = row.is_change ? std::ssize(kept) : since_change;
  }
  std::vector<Row> result;
  for (auto& [last, first_us, times] : kept) {
    if (times > 1) {
      last.step.line.more =
          fmt::format("{} times since {:.1f} s", times, traces::seconds(first_us));
    }
    result.push_back(std::move(last));
  }
  return result;
}

}  // namespace

Row row_of(story::Line line, const std::string& event, Row::Kind kind) {
  line.what = with_short_ids(line.what);
  return {.step = {.line = std::move(line), .event = event},
          .kind = kind,
          .is_change = kind == Kind::essential};
}

std::vector<commands::ExplainedStep> fitted(std::vector<Row> rows, std::size_t most_lines) {
  std::ranges::stable_sort(rows, {}, [](const Row& it) { return it.step.line.at_us; });
  rows = without_repeats(rows);
  std::size_t lines = 0;
  for (const Row& row : rows) {
    lines += lines_of(row);
  }
  std::size_t left_out = 0;
  const story::Time_us from_us = rows.empty() ? 0 : rows.front().step.line.at_us;
  for (; lines + (left_out > 0 ? 1 : 0) > most_lines && !rows.empty(); ++left_out) {
    const auto least = std::ranges::min_element(rows, {}, [&](const Row& it) {
      return worth_of(it, static_cast<std::size_t>(&it - rows.data()), rows.size());
    });
    lines -= lines_of(*least);
    rows.erase(least);
  }
  std::vector<commands::ExplainedStep> steps;
  if (left_out > 0) {
    steps.push_back({.line = {.at_us = from_us,
                              .who = "",
                              .what = fmt::format(
                                  "(steps left out: {}; `replay --calls` prints all)", left_out),
                              .more = ""},
                     .event = "left_out"});
  }
  for (Row& row : rows) {
    steps.push_back(std::move(row.step));
  }
  return steps;
}

}  // namespace trail
