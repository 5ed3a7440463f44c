#include "traces/commands/debug/lines.h"

#include <algorithm>
#include <cctype>

#include "system/input/options.h"
#include "system/text/json_text.h"
#include "system/text/text.h"
#include "traces/causes/explanation.h"
#include "traces/explain/call_words.h"
#include "traces/story/in_order.h"
#include "traces/story/steps.h"

namespace commands::debug {

Lines::Lines(const story::Story& story) : story_(story), words_(story) {
  for (const story::Step& step : all_steps(story)) {
    const std::string& family =
        step.of == story::Step::Of::span ? story.spans[step.index].family : "";
    if (family.empty() || family == "fault" || family == "disk" || family == "down") {
      lines_.push_back({story::time_of(story, step), place_of(story, step), step});
    }
  }
  for (std::size_t i = 0; i < story.violations.size(); ++i) {
    lines_.push_back({story.violations[i].at_us, story::kNoPlace, std::nullopt, i});
  }
  story::in_order(lines_, &Line::at_us);
}

Lines::Lines(const Rerun& run) : Lines(run.story) {
  if (!run.calls || run.calls->empty()) {
    return;
  }
  const run_diff::Run calls(run.story, *run.calls);
  for (std::size_t i = 0; i < calls.calls.size(); ++i) {
    const story::CallRow& call = calls.calls[i];
    const std::string& caller = story_.hosts[call.caller].name;
    const std::string& callee = story_.hosts[call.callee].name;
    const std::string request = brief_request(calls, i, {});
    lines_.push_back({.at_us = call.sent_us,
                      .step = story::Step{story::Step::Of::message, call.request_message},
                      .words = story::Line{call.sent_us, caller + " → " + callee, "asks " + request,
                                           run_diff::fate_of(call)},
                      .call = &call});
    if (call.answer_message != story::kNobody) {
      const std::string answer = brief_answer(calls, i);
      const std::string what = "answers " + answer + (answer == request ? "" : " to " + request);
      lines_.push_back({.at_us = call.answered_us,
                        .step = story::Step{story::Step::Of::message, call.answer_message},
                        .words = story::Line{call.answered_us, callee + " → " + caller, what, ""},
                        .call = &call,
                        .is_answer = true});
    }
  }
  story::in_order(lines_, &Line::at_us);
}

traces::Stop Lines::stop_of(std::size_t line) const {
  return {lines_[line].place, simnet::Time(std::chrono::microseconds(lines_[line].at_us + 1))};
}

std::size_t Lines::count_before(const traces::Stop& stop) const {
  const auto first_after = std::ranges::find_if(lines_, [&](const Line& line) {
    return simnet::Time(std::chrono::microseconds(line.at_us)) >= stop.before ||
           (line.place != story::kNoPlace && line.place > stop.events);
  });
  return static_cast<std::size_t>(first_after - lines_.begin());
}

const story::Event* Lines::event_of(std::size_t line) const {
  const std::optional<story::Step>& step = lines_[line].step;
  return step && step->of == story::Step::Of::event ? &story_.events[step->index] : nullptr;
}

const story::Span* Lines::fault_of(std::size_t line) const {
  const std::optional<story::Step>& step = lines_[line].step;
  const bool is_span = step && step->of == story::Step::Of::span;
  return is_span && story_.spans[step->index].family == "fault" ? &story_.spans[step->index]
                                                                : nullptr;
}

std::size_t Lines::last_event(std::size_t line) const {
  for (std::size_t i = line + 1; i-- > 0;) {
    if (event_of(i) != nullptr) {
      return lines_[i].step->index + 1;
    }
  }
  return 0;
}

const story::Line& Lines::words_of(std::size_t line) {
  Line& it = lines_[line];
  if (it.words) {
    return *it.words;
  }
  if (it.step) {
    return it.words.emplace(words_.line(*it.step));
  }
  const story::Violation& violation = story_.violations[it.violation];
  const std::string& label = violation.label.empty() ? violation.property : violation.label;
  return it.words.emplace(story::Line{it.at_us, "VIOLATED", label + ": " + violation.what, ""});
}

bool Lines::has(std::size_t line, const std::string& text) {
  const auto is_in = [&](const std::string& whole) {
    const auto lower = [](unsigned char c) { return std::tolower(c); };
    return !std::ranges::search(whole, text, {}, lower, lower).empty();
  };
  const story::Event* const event = event_of(line);
  return (event != nullptr && (is_in(event->name) || is_in(event->fields))) ||
         is_in(words_of(line).who + " " + words_of(line).what);
}

std::string Lines::text_of(std::size_t line, bool is_marked) {
  constexpr std::size_t kWords_bytes = 400;
  const story::Line& words = words_of(line);
  const story::Event* const event = event_of(line);
  const std::string number = event == nullptr ? "" : fmt::format("#{}", last_event(line));
  const std::string text = fmt::format(
      "{} {:11.6f} s {:>7}  {:10} {}{}{}{}", is_marked ? '>' : ' ', traces::seconds(words.at_us),
      number, words.who, traces::shortened(words.what, kWords_bytes),
      words.more.empty() ? "" : ", ", words.more,
      event == nullptr || event->name == "trial.told" ? "" : "  [" + event->name + "]");
  return input::harmless(text) + "\n";
}

}  // namespace commands::debug
