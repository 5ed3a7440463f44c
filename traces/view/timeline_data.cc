#include "traces/view/timeline_data.h"

#include <algorithm>

#include "simnet/calls/call.h"
#include "system/text/text.h"
#include "traces/explain/timeline.h"
#include "traces/story/steps.h"

namespace view {
namespace {

using run_diff::Timeline;
using story::Step;

// Its request and its answer. None for a lock of SQLite.
std::vector<Step> steps_of_row(const story::Story& story, const story::Race::Row& row) {
  std::vector<Step> steps;
  if (!story.calls) {
    return steps;
  }
  std::size_t ordinal = 0;
  const auto call = std::ranges::find_if(*story.calls, [&](const calls::Call& it) {
    return it.request_transfer.sent_us == row.key.sent_us && ordinal++ == row.key.ordinal;
  });
  if (call != story.calls->end()) {
    steps.push_back({Step::Of::message, call->request_transfer.first_message});
    if (call->answer) {
      steps.push_back({Step::Of::message, call->answer_transfer.first_message});
    }
  }
  return steps;
}

faults::Json first_step_of(const std::vector<Step>& steps) {
  return steps.empty()
             ? faults::Json()
             : faults::Json::array({static_cast<int>(steps.front().of), steps.front().index});
}

}  // namespace

faults::Json timeline_data(const story::Story& story) {
  if (!story.timeline) {
    return {};
  }
  const auto row_json = [](const Timeline::Row& row) -> faults::Json {
    return {{"at", row.at_us},        {"sign", sign_of(row.mark)},
            {"request", row.request}, {"nested", row.is_nested},
            {"who", row.who},         {"what", row.what},
            {"more", row.more},       {"step", first_step_of(row.steps)}};
  };
  const auto trace_json = [](const Timeline::StackTrace& it) -> faults::Json {
    return {{"at", it.at_us}, {"host", it.host}, {"lines", it.lines}};
  };
  const auto race_json = [&](const story::Race::Row& row) -> faults::Json {
    return {{"column", row.column},
            {"call", row.call},
            {"answer", row.answer},
            {"step", first_step_of(steps_of_row(story, row))}};
  };
  const Timeline& it = *story.timeline;
  return {{"violation", it.violation},
          {"passing_run", it.passing_run},
          {"is_whole_story", it.is_whole_story},
          {"has_suspects", it.has_suspects},
          {"from", it.from_us},
          {"parts_at", it.parts_at_us},
          {"until", it.until_us},
          {"rows", traces::json_list(it.rows, row_json)},
          {"wrong_rows", it.wrong_rows},
          {"other_writes", it.other_writes},
          {"stack_traces", traces::json_list(it.stack_traces, trace_json)},
          {"columns", story.race.columns},
          {"race", traces::json_list(story.race.rows, race_json)}};
}

std::vector<Step> shown_steps(const story::Story& story, const story::Violation& violation) {
  if (!story.timeline || !story.timeline->is_whole_story ||
      &violation != &story.violations[story.timeline->violation]) {
    return violation.steps;
  }
  std::vector<Step> steps;
  const auto add = [&](const std::vector<Step>& more) {
    steps.insert(steps.end(), more.begin(), more.end());
  };
  for (const Timeline::Row& row : story.timeline->rows) {
    add(row.steps);
  }
  for (const story::Race::Row& row : story.race.rows) {
    add(steps_of_row(story, row));
  }
  sort_steps(story, steps);
  const auto repeated =
      std::ranges::unique(steps, {}, [](const Step& it) { return std::pair(it.of, it.index); });
  steps.erase(repeated.begin(), repeated.end());
  return steps;
}

}  // namespace view
