#include "traces/commands/explanation.h"

#include <algorithm>

#include "traces/story/gist.h"
#include "traces/terminal/paper.h"
#include "traces/terminal/telling.h"
#include "traces/text.h"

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

// Of an event or a fault.
story::Time_us start_of(const story::Story& story, const story::Step& step) {
  return step.of == story::Step::Of::event ? story.events[step.index].at_us
                                           : story.spans[step.index].from_us;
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

// The first violation of the property, unless its text names nothing that could be followed.
const story::Violation& most_telling(const story::Story& story, const std::string& property) {
  const auto found = std::ranges::find_if(story.violations, [&](const story::Violation& violation) {
    return violation.property == property && !violation.steps.empty();
  });
  const auto other = std::ranges::find_if(
      story.violations, [](const story::Violation& violation) { return !violation.steps.empty(); });
  return found != story.violations.end()   ? *found
         : other != story.violations.end() ? *other
                                           : story.violations.front();
}

// A run with few events and faults is told as a whole.
std::vector<story::Step> steps_to(const story::Violation& violation, const story::Story& story,
                                  std::size_t most) {
  constexpr std::size_t kFew = 40;
  if (story.events.size() + story.spans.size() > kFew) {
    return gist_of(story, violation, most);
  }
  std::vector<story::Step> steps = all_steps(story);
  std::erase_if(steps,
                [&](const story::Step& step) { return start_of(story, step) > violation.at_us; });
  return steps;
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
  std::ranges::sort(steps, {}, [&](const story::Step& step) {
    return std::tuple(start_of(story, step), step.of != story::Step::Of::event, step.index);
  });
  return steps;
}

Explanation explanation_of(const story::Story& story, const std::string& property,
                           std::size_t most) {
  const story::Violation& violation = most_telling(story, property);
  story::Words words(story);
  Explanation explanation;
  explanation.property = violation.property;
  explanation.label = violation.label;
  explanation.headline = words.headline(violation.property);
  explanation.what = violation.what;
  explanation.scenario = story.recipe.scenario;
  explanation.seed = story.recipe.seed;
  explanation.faults = story.recipe.faults;
  explanation.at_us = violation.at_us;
  for (const story::Step& step : steps_to(violation, story, most)) {
    explanation.steps.push_back({words.line(step), event_of(story, step)});
    for (std::string& host : hosts_of(story, step)) {
      explanation.hosts.insert(std::move(host));
    }
  }
  return explanation;
}

std::string to_text(const Explanation& explanation, std::size_t width, bool colour) {
  const std::optional<Turn> turn = turn_of(explanation.moments);
  terminal::Telling telling(width, colour);
  const bool named = explanation.headline.ends_with(explanation.property);
  const std::string& label = explanation.label.empty() ? explanation.property : explanation.label;
  telling.head(explanation.headline,
               fmt::format("{}{}, seed {}", named ? "" : label + " in ", explanation.scenario,
                           explanation.seed),
               explanation.what);
  for (const ExplainedStep& step : explanation.steps) {
    telling.step(step.line, decides(step.line, turn));
  }
  telling.add(moments_text(explanation.moments, turn, width));
  telling.add(explanation.waits.empty() ? "" : "\nWaiting then\n" + explanation.waits);
  return telling.take();
}

faults::Json to_json(const Explanation& explanation) {
  faults::Json steps = faults::Json::array();
  for (const ExplainedStep& step : explanation.steps) {
    steps.push_back({{"at_us", step.line.at_us},
                     {"event", step.event},
                     {"who", step.line.who},
                     {"what", step.line.what},
                     {"more", step.line.more}});
  }
  faults::Json moments = faults::Json::array();
  for (const Moment& moment : explanation.moments) {
    moments.push_back({{"at_s", moment.at_s}, {"failed", moment.failed}, {"tried", moment.tried}});
  }
  return {{"property", explanation.property}, {"headline", explanation.headline},
          {"what", explanation.what},         {"scenario", explanation.scenario},
          {"seed", explanation.seed},         {"faults", explanation.faults},
          {"at_us", explanation.at_us},       {"steps", std::move(steps)},
          {"futures", std::move(moments)},    {"waits", explanation.waits}};
}

}  // namespace commands
