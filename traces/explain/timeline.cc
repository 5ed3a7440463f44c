#include "traces/explain/timeline.h"

#include <algorithm>
#include <array>

#include "system/text/json_text.h"
#include "system/text/text.h"
#include "traces/explain/chosen_rows.h"
#include "traces/explain/disturbed.h"
#include "traces/explain/log_choice.h"
#include "traces/explain/race.h"
#include "traces/explain/row_words.h"
#include "traces/explain/short_text.h"
#include "traces/explain/table_rows.h"
#include "traces/story/in_order.h"
#include "traces/story/slice.h"
#include "traces/story/words.h"

namespace run_diff {
namespace {

using Mark = Timeline::Mark;
using Row = Timeline::Row;
using story::Step;

// As terminal/timeline.cc prints them on 100 columns.
std::size_t lines_of_rows(const std::vector<Row>& rows) {
  constexpr std::size_t kColumns = 100 - Timeline::kHanging;
  std::size_t lines = 0;
  for (const Row& row : rows) {
    lines += lines_of_words(row.who + "  " + words_of(row), kColumns);
  }
  return lines;
}

std::size_t lines_of_timeline(const Timeline& timeline) {
  constexpr std::size_t kColumns = 96;
  std::size_t lines = lines_of_rows(timeline.rows) + lines_of_race(timeline.race);
  for (const std::string& row : timeline.wrong_rows) {
    lines += lines_of_words(row, kColumns);
  }
  return lines +
         (timeline.other_writes.empty() ? 0 : lines_of_words(timeline.other_writes, kColumns));
}

class TimelineMaker {
 public:
  explicit TimelineMaker(const Comparison& comparison)
      : compared_(comparison),
        run_(comparison.failing),
        keys_(story::keys_of(run_.calls, &story::CallRow::sent_us)),
        words_(run_.story) {}

  // Null: the rows say nothing.
  std::optional<Timeline> make_by(const RowComparison& rows, std::size_t most) {
    const std::vector<CallGroup> groups = choose_by_rows(rows);
    const auto stale = std::ranges::find_if(groups, &CallGroup::is_stale_read);
    if (rows.wrong_rows.empty() && stale == groups.end()) {
      return std::nullopt;
    }
    timeline_.is_whole_story = timeline_.has_suspects = true;
    std::set<std::size_t> telling;
    for (const RankedCall& it : stale == groups.end() ? std::vector<RankedCall>() : stale->calls) {
      telling.insert(it.call);
    }
    // Two columns are clearer, but only if they show the read that has gone stale. Of SQLite, the
    // locks in them are all that is known of its reads.
    timeline_.race = shown_race(compared_, telling);
    const auto is_in_race = [this](const RankedCall& it) { return has_row_in_race(it); };
    if (run_.story.recipe.faults > 0 &&
        std::ranges::any_of(run_.calls, &story::CallRow::is_to_database) &&
        (stale == groups.end() || !std::ranges::all_of(stale->calls, is_in_race))) {
      timeline_.race = {};
    }
    add_faults();
    ChosenEvents events = choose_events(compared_, true);
    add_events({.added = {}, .others = {}, .stack_traces = std::exchange(events.stack_traces, {})});
    add_groups(rows, groups, most);
    const Timeline without_lines = timeline_;
    add_events(events);
    if (lines_of_timeline(timeline_) > most) {
      timeline_ = without_lines;
    }
    return finish();
  }

  Timeline make(std::size_t most) {
    timeline_.race = shown_race(compared_);
    timeline_.is_whole_story = compared_.is_whole_story();
    if (compared_.is_whole_story()) {
      add_faults();
    } else {
      constexpr std::size_t kTableRows = 4;
      timeline_.rows = changes_of_named_rows(run_.story, compared_.violation, kTableRows);
    }
    const Timeline bare = timeline_;
    const bool has_race = !timeline_.race.rows.empty();
    const auto fill = [&](bool has_calls) {
      const ChosenEvents events = choose_events(compared_, has_calls);
      add_events(events);
      const std::size_t calls = add_calls(most);
      timeline_.has_suspects = calls > 0 || events.has_suspects || has_race;
      return calls;
    };
    const bool has_subject = !compared_.subject.empty();
    // A number in the message may be taken for a subject, and lead to no call but the struck ones.
    if (fill(has_subject || has_race) <= bare.rows.size() && has_subject && !has_race &&
        compared_.is_whole_story()) {
      timeline_ = bare;
      fill(false);
    }
    return finish();
  }

 private:
  Timeline finish() {
    story::in_order(timeline_.rows, &Row::at_us);
    name_requests();
    find_range();
    return std::move(timeline_);
  }

  bool has_row_in_race(const RankedCall& it) const {
    return !it.is_missing &&
           std::ranges::count(timeline_.race.rows, keys_[it.call], &story::Race::Row::key) > 0;
  }

  // Takes each group that fits as a whole.
  void add_groups(const RowComparison& rows, const std::vector<CallGroup>& groups,
                  std::size_t most_lines) {
    const Timeline bare = timeline_;
    const auto with = [&](const CallGroup& chosen) {
      Timeline filled = bare;
      std::vector<RankedCall> calls = chosen.calls;
      std::erase_if(calls, [this](const RankedCall& it) { return has_row_in_race(it); });
      std::vector<Row> more =
          rows_of_calls(compared_, calls, std::bind_front(effects_in_words, std::cref(rows)));
      for (const std::size_t effect : chosen.effects) {
        more.push_back(row_of_effect(rows, effect));
      }
      // At equal times a call comes before what a fault does to it.
      filled.rows.insert(filled.rows.begin(), more.begin(), more.end());
      filled.wrong_rows = wrong_rows_in_words(rows, chosen);
      filled.other_writes = other_writes_in_words(rows, chosen);
      return filled;
    };
    CallGroup chosen;
    timeline_ = with(chosen);
    for (const CallGroup& group : groups) {
      CallGroup more = chosen;
      std::ranges::copy_if(group.calls, std::back_inserter(more.calls), [&](const RankedCall& it) {
        return std::ranges::none_of(chosen.calls, [&](const RankedCall& known) {
          return known.call == it.call && known.is_missing == it.is_missing;
        });
      });
      std::ranges::copy_if(group.effects, std::back_inserter(more.effects), [&](std::size_t it) {
        return std::ranges::count(chosen.effects, it) == 0;
      });
      if (Timeline filled = with(more); lines_of_timeline(filled) <= most_lines) {
        timeline_ = std::move(filled);
        chosen = std::move(more);
      }
    }
  }

  // The call that a fault strikes has a row of its own.
  story::Span brief_span(story::Span span) const {
    if (struck_call(run_, span) != story::kNobody) {
      constexpr std::size_t kOperation_bytes = 28;
      faults::Json fault = faults::Json::parse(span.detail);
      faults::Json& site = fault.at("at_call");
      site["operation"] = traces::shortened(site.at("operation"), kOperation_bytes);
      site.erase("number");
      span.detail = traces::dumped(fault);
    }
    return span;
  }

  Row& add_step(const Step& step, const std::string& kind) {
    story::Line line = step.of == Step::Of::span
                           ? words_.line_of(brief_span(run_.story.spans[step.index]))
                           : words_.line(step);
    Row& row = timeline_.rows.emplace_back();
    row.at_us = line.at_us;
    row.kind = kind;
    row.who = std::move(line.who);
    row.what = std::move(line.what);
    row.more = std::move(line.more);
    row.steps = {step};
    return row;
  }

  // Those that are known to be needed, and what they have taken from disks.
  void add_faults() {
    constexpr std::size_t kMostLosses = 2;
    std::size_t losses = 0;
    for (const Step& step : compared_.violation.steps) {
      if (step.of != Step::Of::span) {
        continue;
      }
      const story::Span& span = run_.story.spans[step.index];
      if ((span.family == "fault" && run_.story.recipe.faults <= story::kFewFaults) ||
          (span.family == "disk" && losses++ < kMostLosses)) {
        add_step(step, span.kind);
      }
    }
  }

  void add_line(std::size_t event, bool is_new) {
    constexpr std::size_t kLog_bytes = 135;
    constexpr std::size_t kOfCheck_bytes = 240;
    const story::Event& it = run_.story.events[event];
    Row& row = add_step({Step::Of::event, event}, it.name);
    row.mark = is_new ? Mark::added : Mark::none;
    if (it.printed) {
      row.what =
          "prints \"" +
          traces::shortened(without_time_stamp(*it.printed), is_new ? kLog_bytes : kOfCheck_bytes) +
          "\"";
    }
  }

  void add_stack_trace(const std::vector<std::size_t>& events) {
    const story::Event& first = run_.story.events[events.front()];
    Timeline::StackTrace trace{
        .at_us = first.at_us, .host = run_.story.hosts[first.host].name, .lines = {}};
    for (const std::size_t event : events) {
      trace.lines.push_back(run_.story.events[event].printed.value_or(""));
    }
    timeline_.stack_traces.push_back(std::move(trace));
    Row& row = add_step({Step::Of::event, events.front()}, "stack_trace");
    row.what = "prints a stack trace (below)";
    row.mark = compared_.passing ? Mark::added : Mark::none;
  }

  void add_events(const ChosenEvents& chosen) {
    for (std::size_t event = 0; event < run_.story.events.size(); ++event) {
      const auto trace = std::ranges::find_if(chosen.stack_traces,
                                              [&](const auto& it) { return it.front() == event; });
      if (trace != chosen.stack_traces.end()) {
        add_stack_trace(*trace);
      } else if (chosen.added.contains(event) || chosen.others.contains(event)) {
        add_line(event, chosen.added.contains(event));
      }
    }
  }

  // Takes them in their order, as far as they fit. Returns how many it has taken.
  std::size_t add_calls(std::size_t most_lines) {
    constexpr std::size_t kMostTried = 60;
    const std::size_t used = lines_of_rows(timeline_.rows) + lines_of_race(timeline_.race);
    std::vector<RankedCall> ranked = rank_calls(compared_, timeline_.race);
    ranked.resize(std::min(ranked.size(), kMostTried));
    std::vector<RankedCall> chosen;
    std::vector<Row> rows;
    for (const RankedCall& call : ranked) {
      chosen.push_back(call);
      if (std::vector<Row> more = rows_of_calls(compared_, chosen);
          used + lines_of_rows(more) <= most_lines) {
        rows = std::move(more);
      } else {
        chosen.pop_back();
      }
    }
    // At equal times a call comes before what a fault does to it.
    timeline_.rows.insert(timeline_.rows.begin(), rows.begin(), rows.end());
    return chosen.size();
  }

  void name_requests() {
    std::map<std::string, std::size_t> rows;
    for (const Row& row : timeline_.rows) {
      ++rows[row.request];
    }
    std::map<std::string, char> letters;
    for (Row& row : timeline_.rows) {
      if (row.request.empty() || rows[row.request] == 1) {
        row.request.clear();
      } else {
        const auto next = static_cast<char>('A' + letters.size());
        row.request = std::string(1, letters.try_emplace(row.request, next).first->second);
      }
    }
  }

  void find_range() {
    std::set<story::Time_us> times;
    std::set<story::Time_us> differences;
    for (const story::Race::Row& row : timeline_.race.rows) {
      times.insert(row.key.sent_us);
      differences.insert(row.key.sent_us);
    }
    // A race stays readable only without what comes long after it.
    constexpr story::Time_us kAfterRace_us = 1'000'000;
    const story::Time_us last_us = times.empty() ? INT64_MAX : *times.rbegin() + kAfterRace_us;
    for (const Row& row : timeline_.rows) {
      if (row.at_us > last_us) {
        continue;
      }
      const bool is_fault = row.who == "FAULT";
      if (is_fault || row.kind == "call" || row.kind == "answer" || row.kind == "stack_trace" ||
          (row.kind == "table" && timeline_.is_whole_story)) {
        times.insert(row.at_us);
      }
      if (is_fault || row.mark != Mark::none) {
        differences.insert(row.at_us);
      }
    }
    const story::Time_us at_us = compared_.violation.at_us;
    timeline_.from_us = times.empty() ? at_us : *times.begin();
    timeline_.until_us = times.empty() ? at_us : *times.rbegin();
    timeline_.parts_at_us = differences.empty() ? timeline_.until_us : *differences.begin();
  }

  const Comparison& compared_;
  const Run& run_;
  const std::vector<story::CallKey> keys_;
  story::Words words_;
  Timeline timeline_;
};

}  // namespace

std::string words_of(const Timeline::Row& row) {
  return row.what + (row.more.empty() ? "" : " (" + row.more + ")");
}

const char* sign_of(Timeline::Mark mark) {
  constexpr std::array kSigns{" ", "+", "-", "~"};
  return kSigns.at(static_cast<std::size_t>(mark));
}

Timeline timeline_of(const RunWithCalls& failing, const story::Violation& violation,
                     const std::optional<RunWithCalls>& passing, std::size_t most,
                     const Histories* histories) {
  const Comparison comparison(failing, violation, passing);
  if (histories != nullptr) {
    const RowComparison rows(comparison, *histories);
    if (std::optional<Timeline> timeline = TimelineMaker(comparison).make_by(rows, most)) {
      return std::move(*timeline);
    }
  }
  return TimelineMaker(comparison).make(most);
}

}  // namespace run_diff
