#include "traces/explain/log_choice.h"

#include <algorithm>
#include <array>
#include <cctype>

#include "traces/explain/stack_traces.h"

namespace run_diff {
namespace {

constexpr std::size_t kMostNewLines = 2;
constexpr std::size_t kMostNewLinesAlone = 6;  // without a subject or a race
constexpr std::size_t kMostStackTraces = 3;

// Equal for lines that differ only in ids and numbers.
std::string line_shape(const Run& run, const story::Event& event) {
  const bool has_text = run.story.narration.is_told_by_calls;
  std::string shape = masked(has_text ? story::words_of(run.story, event) : event.name);
  std::erase_if(shape, [](unsigned char c) { return std::isdigit(c) != 0 || c == '#'; });
  return run.service(event.host) + "\n" + shape;
}

bool sounds_bad(std::string line) {
  constexpr std::array kWords{"error", "warn",      "fail",   "fatal",
                              "panic", "exception", "cannot", "bad "};
  std::ranges::transform(line, line.begin(), [](unsigned char c) { return std::tolower(c); });
  return std::ranges::any_of(
      kWords, [&](const char* word) { return line.find(word) != std::string::npos; });
}

bool is_blank(const story::Event& event) {
  return event.printed && std::ranges::none_of(*event.printed, [](unsigned char c) {
           return std::isalnum(c) != 0 || c >= 0x80;
         });
}

class EventChooser {
 public:
  explicit EventChooser(const Comparison& comparison)
      : compared_(comparison), run_(comparison.failing), events_(run_.story.events) {
    find_failed_hosts();
  }

  ChosenEvents choose(bool has_calls) {
    if (add_witness()) {
      return std::move(chosen_);
    }
    choose_stack_traces();
    add_new_lines(has_calls && compared_.is_whole_story() ? kMostNewLines : kMostNewLinesAlone);
    chosen_.has_suspects = !chosen_.added.empty() || !chosen_.others.empty() ||
                           std::ranges::any_of(chosen_.stack_traces, [this](const auto& trace) {
                             return !has_failed(events_[trace.front()].host);
                           });
    if (compared_.is_whole_story()) {
      constexpr std::size_t kOfCheck = 8;  // lines; the last one seldom has the reason
      add_last_lines(has_calls || chosen_.has_suspects ? 2 : kOfCheck);
    }
    return std::move(chosen_);
  }

 private:
  // The violation may name a server by chance. One that has failed has ended, or speaks at that
  // time.
  void find_failed_hosts() {
    constexpr story::Time_us kAtThatTime_us = 1'000'000;
    for (const story::HostIndex host : compared_.violation.hosts) {
      const auto last = std::find_if(events_.rbegin(), events_.rend(), [&](const story::Event& it) {
        return it.host == host && it.at_us <= compared_.violation.at_us;
      });
      if (last != events_.rend() &&
          (run_.story.hosts[host].role == "user" ||
           compared_.violation.what.starts_with(run_.story.hosts[host].name) ||
           last->at_us + kAtThatTime_us >= compared_.violation.at_us ||
           compared_.violation.what.find(run_.story.hosts[host].name + " " +
                                         story::words_of(run_.story, *last)) !=
               std::string::npos)) {
        failed_.insert(host);
      }
    }
  }
  bool has_failed(story::HostIndex host) const { return failed_.contains(host); }

  bool is_quoted(const story::Event& event) const {
    return event.printed && compared_.violation.what.find(*event.printed) != std::string::npos;
  }

  // The operations of a history that no order explains.
  bool add_witness() {
    for (std::size_t i = 0; i < events_.size(); ++i) {
      if (events_[i].name == "history.witness" && events_[i].at_us == compared_.violation.at_us) {
        chosen_.others.insert(i);
      }
    }
    return chosen_.has_suspects = !chosen_.others.empty();
  }

  static std::string trace_shape(const Run& run, const std::vector<std::size_t>& trace) {
    std::string shape;
    for (const std::size_t event : trace) {
      shape += line_shape(run, run.story.events[event]);
    }
    return shape;
  }

  // What a server prints while it starts, such as a warning with its stack, is no suspect.
  story::Time_us start_of_clients_us() const {
    const auto first = std::ranges::find_if(run_.calls, [this](const story::CallRow& call) {
      return run_.story.hosts[call.caller].role == "user";
    });
    return first == run_.calls.end() ? 0 : first->sent_us;
  }

  // The latest ones, since the failure often follows at once.
  void choose_stack_traces() {
    std::set<std::string> known;
    if (compared_.passing) {
      for (const std::vector<std::size_t>& trace : stack_traces_in(compared_.passing->story)) {
        known.insert(trace_shape(*compared_.passing, trace));
      }
    }
    const story::Time_us from_us = compared_.passing ? 0 : start_of_clients_us();
    std::vector<std::vector<std::size_t>> all = stack_traces_in(run_.story);
    std::ranges::reverse(all);
    for (std::vector<std::size_t>& trace : all) {
      in_traces_.insert(trace.begin(), trace.end());
      const story::Event& first = events_[trace.front()];
      if (first.at_us <= compared_.violation.at_us &&
          (first.at_us >= from_us || has_failed(first.host)) &&
          chosen_.stack_traces.size() < kMostStackTraces &&
          known.insert(trace_shape(run_, trace)).second) {
        chosen_.stack_traces.insert(chosen_.stack_traces.begin(), std::move(trace));
      }
    }
  }

  // A mark for a line with an id of the subject; otherwise empty.
  std::string subject_in(const Run& run, const story::Event& event) const {
    const Ids& subject = &run == &run_ ? compared_.subject : compared_.passing_subject;
    return have_one_in_common(run.ids.named_in(event.printed.value_or(event.fields)), subject)
               ? "\n"
               : "";
  }

  // Their shapes, with and without that mark.
  std::set<std::string> lines_of_passing_run() const {
    std::set<std::string> known;
    if (compared_.passing) {
      for (const story::Event& event : compared_.passing->story.events) {
        const std::string shape = line_shape(*compared_.passing, event);
        known.insert({shape, shape + subject_in(*compared_.passing, event)});
      }
    }
    return known;
  }

  // 0: it is not shown. A line of a client is mostly the answer of a call once more.
  int points_of(const story::Event& event, bool is_about) const {
    const bool is_of_server = run_.story.hosts[event.host].role != "user";
    if (!compared_.is_whole_story()) {
      return is_about ? story::kind_of(run_.story, event).weight : 0;
    }
    const bool is_bad = !event.printed || sounds_bad(*event.printed);
    if (has_failed(event.host) && !is_of_server) {
      return 0;
    }
    if (!compared_.passing) {
      return is_about && is_bad && is_of_server ? 1 : 0;
    }
    return 1 + (is_about && is_of_server ? 4 : 0) + (is_bad ? 3 : 0) + (is_of_server ? 2 : 0);
  }

  void add_new_lines(std::size_t most) {
    std::set<std::string> known = lines_of_passing_run();
    // Of many new lines, the short ones leave room for more.
    const bool prefers_short = compared_.is_whole_story() && most > kMostNewLines;
    std::set<std::tuple<int, std::size_t, std::size_t>> best_first;
    for (std::size_t i = 0; i < events_.size() && events_[i].at_us <= compared_.violation.at_us;
         ++i) {
      if (in_traces_.contains(i) || is_blank(events_[i]) || is_quoted(events_[i])) {
        continue;
      }
      const std::string subject = subject_in(run_, events_[i]);
      const bool is_new = known.insert(line_shape(run_, events_[i]) + subject).second;
      const int points = is_new ? points_of(events_[i], !subject.empty()) : 0;
      if (points > (compared_.is_whole_story() && compared_.passing ? 1 : 0)) {
        best_first.emplace(-points, prefers_short ? events_[i].printed.value_or("").size() : 0, i);
      }
    }
    std::set<std::size_t>& chosen = compared_.passing ? chosen_.added : chosen_.others;
    for (const auto& [points, length, event] : best_first) {
      // Beside calls, a further line must be about the subject.
      const bool is_worth_it =
          chosen.empty() || most > kMostNewLines || !subject_in(run_, events_[event]).empty();
      if (chosen.size() < most && is_worth_it) {
        chosen.insert(event);
      }
    }
  }

  void add_last_lines(std::size_t count) {
    std::map<story::HostIndex, std::size_t> added;
    for (std::size_t i = events_.size(); i-- > 0;) {
      const story::Event& event = events_[i];
      if (event.at_us <= compared_.violation.at_us && has_failed(event.host) && !is_blank(event) &&
          added[event.host]++ < count && !in_traces_.contains(i) && !chosen_.added.contains(i) &&
          !is_quoted(event)) {
        chosen_.others.insert(i);
      }
    }
  }

  const Comparison& compared_;
  const Run& run_;
  const std::vector<story::Event>& events_;
  std::set<story::HostIndex> failed_;
  std::set<std::size_t> in_traces_;
  ChosenEvents chosen_;
};

}  // namespace

ChosenEvents choose_events(const Comparison& comparison, bool has_calls) {
  return EventChooser(comparison).choose(has_calls);
}

}  // namespace run_diff
