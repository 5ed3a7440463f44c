#include "traces/causes/explanation.h"

#include <algorithm>

#include "traces/terminal/system_words.h"
#include "traces/explain/timeline.h"
#include "properties/engine/shrink/causes.h"
#include "traces/story/gist.h"
#include "traces/story/recorder.h"
#include "traces/story/slice.h"
#include "traces/story/steps.h"
#include "traces/terminal/columns.h"
#include "traces/terminal/paper.h"
#include "traces/terminal/telling.h"
#include "traces/terminal/timeline.h"
#include "system/text/text.h"

namespace commands {
namespace {

std::string event_of(const story::Story& story, const story::Step& step) {
  using Of = story::Step::Of;
  return step.of == Of::event     ? story.events[step.index].name
         : step.of == Of::message ? story.messages[step.index].kind
                                  : story.spans[step.index].kind;
}

std::vector<std::string> hosts_of(const story::Story& story, const story::Step& step) {
  using Of = story::Step::Of;
  if (step.of == Of::event) {
    return {story.hosts[story.events[step.index].host].name};
  }
  if (step.of == Of::message) {
    const story::Message& message = story.messages[step.index];
    return {story.hosts[message.from].name, story.hosts[message.to].name};
  }
  return {};
}

bool decides(const story::Line& line, const std::optional<Turn>& turn) {
  return turn && line.at_us >= turn->after_s * 1'000'000 && line.at_us < turn->by_s * 1'000'000;
}

std::string moments_text(const std::vector<Moment>& moments, const std::optional<Turn>& turn,
                         std::size_t width) {
  if (moments.empty()) {
    return {};
  }
  std::string line = "Other futures  " + sparkline(moments) + "  ";
  if (std::ranges::all_of(moments, [](const Moment& each) { return each.failed == each.tried; })) {
    return "\n" +
           terminal::wrapped(line + "It fails whatever else happens by chance", width, 15, 0) +
           "\n";
  }
  line += turn ? "Decided between " + std::to_string(turn->after_s) + " and " +
                     std::to_string(turn->by_s) + " s (marked >): "
               : "";
  line += fmt::format("with other chances from {} s on, {} of {} runs fail, from {} s on {}",
                      moments.front().at_s, moments.front().failed, moments.front().tried,
                      moments.back().at_s, moments.back().failed);
  return "\n" + terminal::wrapped(line, width, 15, 0) + "\n";
}

std::size_t most_telling(const story::Story& story, const std::string& property) {
  const auto best = std::ranges::max_element(story.violations, {}, [&](const auto& violation) {
    return std::tuple(violation.property == (property.empty() ? "abort" : property),
                      -violation.at_us, !violation.named.empty());
  });
  return static_cast<std::size_t>(best - story.violations.begin());
}

// A run with few events is told as a whole. Spans of disks come on top of `most`.
std::vector<story::Step> steps_to(const story::Violation& violation, const story::Story& story,
                                  std::size_t most) {
  constexpr std::size_t kFew = 40;
  if (story.timeline && story.timeline->is_whole_story) {
    return {};
  }
  if (story.narration.choose) {
    return story.narration.choose(story, violation, most);
  }
  const auto is_of = [&](const story::Step& step, const char* family) {
    return step.of == story::Step::Of::span && story.spans[step.index].family == family;
  };
  if (story.events.size() + story.spans.size() > kFew) {
    const auto of_disks = std::ranges::count_if(
        gist_of(story, violation, most), [&](const auto& step) { return is_of(step, "disk"); });
    return gist_of(story, violation, most + static_cast<std::size_t>(of_disks));
  }
  std::vector<story::Step> steps = all_steps(story);
  std::erase_if(steps, [&](const story::Step& step) {
    return time_of(story, step) > violation.at_us || (!story.causes && is_of(step, "fault"));
  });
  return steps;
}

std::string without_text(const runs::System& system, const traces::Verdict& verdict) {
  using enum traces::Outcome;
  return verdict.outcome == holds         ? "holds"
         : verdict.outcome == interrupted ? "fails differently (the run dies or hangs)"
         : verdict.outcome == unsupported ? "ends at a call that is not simulated"
         : verdict.outcome == aborted
             ? "fails differently (a process aborts)"
             : "fails differently (" + label_of(system.about, verdict.property) + " first)";
}

void tell_causes(terminal::Telling& telling, const Explanation& explanation) {
  if (!explanation.causes || explanation.causes->empty()) {
    return;
  }
  telling.add("\nNeeded         The run has no other faults, and was made again without each:\n");
  std::size_t number = 0;
  for (const auto& [fault, without] : *explanation.causes) {
    story::Line line = fault.line;
    line.who = fmt::format("fault {}", ++number);
    line.what += (line.more.empty() ? "" : ", ") + line.more;
    line.more = "without it: " + without;
    telling.step(line);
  }
}

// An event is told once.
std::shared_ptr<const run_diff::Timeline> without_steps(run_diff::Timeline timeline,
                                                        const std::vector<story::Step>& steps) {
  std::erase_if(timeline.rows, [&](const run_diff::Timeline::Row& row) {
    return row.steps.size() == 1 && std::ranges::any_of(steps, [&](const story::Step& step) {
             return step.of == story::Step::Of::event && step.of == row.steps.front().of &&
                    step.index == row.steps.front().index;
           });
  });
  return std::make_shared<run_diff::Timeline>(std::move(timeline));
}

void add_timeline(const run_diff::Timeline& timeline, faults::Json& json) {
  const auto row_json = [](const run_diff::Timeline::Row& row) -> faults::Json {
    const bool is_marked = row.mark != run_diff::Timeline::Mark::none;
    return {{"at_us", row.at_us},
            {"event", row.kind},
            {"who", row.who},
            {"what", row.what},
            {"more", row.more},
            {"request", row.request},
            {"mark", is_marked ? sign_of(row.mark) : ""}};
  };
  const auto trace_json = [](const run_diff::Timeline::StackTrace& it) -> faults::Json {
    return {{"at_us", it.at_us}, {"host", it.host}, {"lines", it.lines}};
  };
  json[timeline.is_whole_story ? "steps" : "differences"] =
      traces::json_list(timeline.rows, row_json);
  json["passing_run"] = timeline.passing_run;
  json["rows"] = timeline.wrong_rows;
  json["other_writes"] = timeline.other_writes;
  json["stack_traces"] = traces::json_list(timeline.stack_traces, trace_json);
}

}  // namespace

std::vector<story::Step> all_steps(const story::Story& story) {
  std::vector<story::Step> steps;
  for (std::size_t i = 0; i < story.events.size(); ++i) {
    steps.push_back({story::Step::Of::event, i});
  }
  for (std::size_t i = 0; i < story.spans.size(); ++i) {
    steps.push_back({story::Step::Of::span, i});
  }
  sort_steps(story, steps);
  return steps;
}

void blame(const runs::System& system, Retold& retold, const traces::Trace& trace,
           const std::optional<std::vector<traces::Verdict>>& without) {
  story::Story& story = retold.story;
  if (!without || story.violations.empty() || !alike(retold.trace.verdict, trace.verdict)) {
    return;
  }
  std::vector<story::Cause> causes;
  for (std::size_t i = 0; i < without->size(); ++i) {
    // The plan does not say when a call comes, nor which replicas take part in it.
    const faults::Fault& planned = trace.plan.faults[i];
    const auto struck = std::ranges::find(story.spans, i + 1, &story::Span::number);
    causes.push_back({planned.at_call && struck != story.spans.end()
                          ? *struck
                          : story::span_of(planned, story.hosts),
                      without_text(system, (*without)[i])});
  }
  story::blame(story, story.violations[most_telling(story, trace.verdict.property)],
               std::move(causes));
}

const story::Violation& explained_violation(const story::Story& story,
                                            const std::string& property) {
  return story.violations[most_telling(story, property)];
}

Explanation explanation_of(const story::Story& story, const std::string& property,
                           std::size_t most) {
  const story::Violation& violation = explained_violation(story, property);
  story::Words words(story);
  Explanation explanation;
  explanation.property = violation.property;
  explanation.label = violation.label;
  explanation.headline = words.headline(violation.property);
  explanation.what = violation.what;
  explanation.scenario = story.recipe.scenario;
  explanation.seed = story.recipe.seed;
  explanation.is_branch = story.recipe.is_branch;
  explanation.faults = story.recipe.faults;
  explanation.at_us = violation.at_us;
  explanation.at_end = violation.at_end;
  explanation.race = story.race;
  const std::vector<story::Step> steps = steps_to(violation, story, most);
  explanation.timeline = story.timeline ? without_steps(*story.timeline, steps) : nullptr;
  for (const story::Step& step : steps) {
    explanation.steps.push_back({words.line(step), event_of(story, step)});
    for (std::string& host : hosts_of(story, step)) {
      explanation.hosts.insert(std::move(host));
    }
  }
  if (story.causes) {
    explanation.causes.emplace();
    for (const auto& [fault, without] : *story.causes) {
      explanation.causes->push_back({{words.line_of(fault), fault.kind}, without});
    }
  }
  return explanation;
}

void follow(Trail trail, Explanation& explanation) {
  explanation.records = std::move(trail.records);
  explanation.steps = std::move(trail.steps);
  explanation.race = {};
}

std::string to_text(const Explanation& explanation, std::size_t width, bool colour) {
  const std::optional<Turn> turn = turn_of(explanation.moments);
  terminal::Telling telling(width, colour);
  const bool named = explanation.headline.ends_with(explanation.property);
  const std::string& label = explanation.label.empty() ? explanation.property : explanation.label;
  telling.head(explanation.headline,
               fmt::format("{}{}, {}seed {}", named ? "" : label + " in ", explanation.scenario,
                           explanation.is_branch ? "branch of " : "", explanation.seed),
               explanation.what);
  const run_diff::Timeline* const timeline =
      explanation.records ? nullptr : explanation.timeline.get();
  if (timeline != nullptr) {
    telling.add(terminal::wrong_rows_text(*timeline, width));
  } else if (explanation.records) {
    run_diff::Timeline records;
    records.wrong_rows = *explanation.records;
    telling.add(terminal::wrong_rows_text(records, width));
  }
  if (!explanation.race.columns.empty()) {
    telling.add(explanation.race.is_suspected
                    ? "Two requests have read the same data, and then both have changed it:\n\n"
                : explanation.faults == 0
                    ? "No fault is needed, only this order of calls:\n\n"
                    : "No fault is needed but a delay, which gives the calls this order:\n\n");
    telling.add(terminal::race_text(explanation.race, width) + "\n");
  }
  for (const ExplainedStep& step : explanation.steps) {
    telling.step(step.line, decides(step.line, turn));
  }
  const bool is_told_by_calls = timeline != nullptr && timeline->is_whole_story;
  if (explanation.at_end && !is_told_by_calls) {
    telling.step({explanation.at_us, "END", "the run is over, and the final check finds this", ""});
  }
  if (timeline != nullptr && !(timeline->rows.empty() && timeline->other_writes.empty())) {
    telling.add((is_told_by_calls ? "" : "\n") + terminal::timeline_text(*timeline, width, colour));
  }
  if (is_told_by_calls && !timeline->has_suspects) {
    telling.add("\nNothing stands out among the calls and log lines; `replay` prints them all.\n");
  }
  tell_causes(telling, explanation);
  telling.add(moments_text(explanation.moments, turn, width));
  telling.add(explanation.waits.empty() ? "" : "\nWaiting then\n" + explanation.waits);
  return telling.take();
}

faults::Json to_json(const Explanation& explanation) {
  const auto json_of = [](const ExplainedStep& step) -> faults::Json {
    return {{"at_us", step.line.at_us},
            {"event", step.event},
            {"who", step.line.who},
            {"what", step.line.what},
            {"more", step.line.more}};
  };
  faults::Json steps = traces::json_list(explanation.steps, json_of);
  faults::Json causes;
  if (explanation.causes) {
    causes = traces::json_list(*explanation.causes, [&](const ExplainedCause& cause) {
      faults::Json json = json_of(cause.fault);
      json["without"] = cause.without;
      return json;
    });
  }
  faults::Json moments = faults::Json::array();
  for (const Moment& moment : explanation.moments) {
    moments.push_back({{"at_s", moment.at_s}, {"failed", moment.failed}, {"tried", moment.tried}});
  }
  faults::Json json{{"property", explanation.property}, {"headline", explanation.headline},
                    {"what", explanation.what},         {"scenario", explanation.scenario},
                    {"seed", explanation.seed},         {"faults", explanation.faults},
                    {"at_us", explanation.at_us},       {"steps", std::move(steps)},
                    {"futures", std::move(moments)},    {"waits", explanation.waits},
                    {"causes", std::move(causes)}};
  if (explanation.timeline) {
    add_timeline(*explanation.timeline, json);
  }
  if (explanation.records) {
    json["rows"] = *explanation.records;
  }
  if (const story::Race& race = explanation.race; !race.columns.empty()) {
    const auto row_json = [](const story::Race::Row& row) -> faults::Json {
      return {{"column", row.column}, {"call", row.call}, {"answer", row.answer}};
    };
    json["race"] = {{"columns", race.columns},
                    {"rows", traces::json_list(race.rows, row_json)},
                    {"left_out", race.left_out},
                    {"suspected", race.is_suspected}};
  }
  return json;
}

}  // namespace commands
