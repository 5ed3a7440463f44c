#include "traces/trial/findings.h"

#include <utility>

#include "traces/apart.h"
#include "traces/shrinking.h"
#include "traces/story/gist.h"
#include "traces/story/in_order.h"
#include "traces/terminal/machine.h"
#include "traces/terminal/telling.h"
#include "traces/trial/play.h"
#include "traces/trial/recipe.h"
#include "traces/view/page.h"
#include "traces/writer.h"

namespace trial {
namespace {

constexpr std::size_t kSteps = 12;
constexpr std::size_t kAll = 40;  // a run with no more events and faults is told as a whole

std::vector<story::Line> steps_to(const story::Violation& violation, const story::Story& story,
                                  story::Words& words) {
  std::vector<story::Line> lines;
  if (story.events.size() + story.spans.size() <= kAll) {
    lines = all_lines(story, words);
    std::erase_if(lines, [&](const story::Line& line) { return line.at_us > violation.at_us; });
  } else {
    for (const story::Step& step : story::gist_of(story, violation, kSteps)) {
      lines.push_back(words.line(step));
    }
  }
  return lines;
}

std::string told(const Trial& trial, const traces::Trace& trace, std::size_t width, bool colour) {
  const story::Story story = *play(trial, {.recipe = &trace, .tells = true}).story;
  terminal::Telling telling(width, colour);
  if (story.violations.empty()) {
    return {};
  }
  const story::Violation& violation = story.violations.front();
  story::Words words(story);
  telling.head(words.headline(violation.property),
               trial.name + ", seed " + std::to_string(trace.seed), violation.what);
  for (const story::Line& line : steps_to(violation, story, words)) {
    telling.step(line);
  }
  return telling.take();
}

}  // namespace

std::vector<story::Line> all_lines(const story::Story& story, story::Words& words) {
  std::vector<story::Line> lines;
  for (std::size_t i = 0; i < story.events.size(); ++i) {
    lines.push_back(words.line({story::Step::Of::event, i}));
  }
  for (std::size_t i = 0; i < story.spans.size(); ++i) {
    lines.push_back(words.line({story::Step::Of::span, i}));
  }
  story::in_order(lines, &story::Line::at_us);
  return lines;
}

std::size_t size_of(const traces::Trace& trace) {
  return trace.plan.faults.size() + trace.workload.at("steps").size();
}

std::optional<Smaller> make_small(const Trial& trial, const traces::Trace& trace, double budget_s,
                                  std::size_t jobs, const std::function<bool()>& interrupted) {
  traces::ShrinkingOptions options;
  options.scenario = scenario_reader(trial);
  options.run = [&](const traces::Trace& recipe, const traces::RunHow& how) {
    return [&trial, &interrupted, recipe, how] {
      const Play again{.recipe = &recipe,
                       .stop_when_violated = how.stop_when_unsafe,
                       .interrupted = how.heeds_interrupts ? interrupted : nullptr};
      return traces::to_text(play(trial, again).trace);
    };
  };
  options.interrupted = interrupted;
  const auto end = lasts(trace.scenario) + calm(trace.scenario);
  options.grace_may_go = std::chrono::microseconds(trace.verdict.at_us) < end;
  options.clock = terminal::monotonic_us;
  options.budget_s = budget_s;
  options.jobs = jobs == 0 ? terminal::processors() : jobs;
  traces::Shrinking shrinking(std::move(options), trace);
  if (!shrinking.reproduces()) {
    return std::nullopt;
  }
  const traces::Shrunk shrunk = shrinking.shrink();
  std::optional<traces::Trace> small = shrinking.whole_run();
  return small ? std::optional(Smaller{std::move(*small), shrunk.runs, shrunk.whole})
               : std::nullopt;
}

std::string explain(const Trial& trial, const traces::Trace& trace, std::size_t width,
                    bool colour) {
  return traces::Apart([&] { return told(trial, trace, width, colour); }).wait().value_or("");
}

std::string drawn(const Trial& trial, const traces::Trace& trace, const std::string& reproduce,
                  const std::function<std::string(const story::Story&)>& write) {
  const auto draw = [&] {
    story::Story story = *play(trial, {.recipe = &trace, .tells = true}).story;
    story.recipe.reproduce = reproduce;
    return write(story);
  };
  return traces::Apart(draw).wait().value_or("");
}

std::string explain_as_json(const Trial& trial, const traces::Trace& trace) {
  return drawn(trial, trace, "", [](const story::Story& story) {
    Json json{{"holds", story.violations.empty()}, {"steps", Json::array()}};
    if (!story.violations.empty()) {
      story::Words words(story);
      json["headline"] = words.headline(story.violations.front().property);
      json["what"] = story.violations.front().what;
      for (const story::Line& line : steps_to(story.violations.front(), story, words)) {
        json["steps"].push_back(
            {{"at_us", line.at_us}, {"who", line.who}, {"what", line.what}, {"more", line.more}});
      }
    }
    return json.dump(-1, ' ', false, Json::error_handler_t::replace);
  });
}

std::string page(const Trial& trial, const traces::Trace& trace, const std::string& reproduce) {
  return drawn(trial, trace, reproduce,
               [](const story::Story& story) { return view::page(story); });
}

}  // namespace trial
