#include "traces/story/slice.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "simnet/calls/call.h"
#include "traces/story/steps.h"
#include "traces/story/subject.h"

namespace story {
namespace {

// How long before a violation something may have happened and still count: events and messages of a
// host, if the violation names only hosts; and a host that is down.
constexpr int kDecisionsShown = 2;  // of each kind
constexpr Time_us kLately_us = 3'000'000;
constexpr Time_us kDown_us = 60'000'000;

std::int64_t member(const Event& event, std::string_view name) {
  return number_after(event.fields, "\"" + std::string(name) + "\":").value_or(-1);
}

// The number of elements in the list `name`.
std::int64_t length_of(const std::string& fields, const std::string& name) {
  const std::size_t begin = fields.find("\"" + name + "\":[");
  const std::size_t end = fields.find(']', begin);
  if (begin == fields.npos || end == fields.npos) {
    return 0;
  }
  return 1 + std::count(fields.begin() + static_cast<std::ptrdiff_t>(begin),
                        fields.begin() + static_cast<std::ptrdiff_t>(end), ',');
}

bool any_within(const std::set<std::int64_t>& numbers, std::int64_t first, std::int64_t last) {
  const auto at = numbers.lower_bound(first);
  return at != numbers.end() && *at <= last;
}

// Whether an event of Raft concerns the terms and entries of the subject.
bool concerns_log(const Subject& subject, const Event& event) {
  if (event.name == "raft.hard_state") {
    return subject.terms.contains(member(event, "term"));
  }
  if (event.name == "raft.elected") {
    return !subject.entries.empty() || subject.terms.contains(member(event, "term"));
  }
  if (event.name == "raft.opened") {
    return subject.of_the_log() && (subject.hosts.empty() || subject.hosts.contains(event.host));
  }
  if (event.name == "raft.appended") {
    const std::int64_t first = member(event, "first_index");
    return subject.ids.empty() &&
           any_within(subject.entries, first, first + length_of(event.fields, "terms") - 1);
  }
  return event.name == "raft.snapshot" && subject.hosts.contains(event.host);
}

// The same for a message between replicas.
bool concerns_log(const Subject& subject, const Message& message) {
  if (!message.log) {
    return false;
  }
  const LogPart& log = *message.log;
  if (message.kind == "vote") {
    return subject.terms.contains(log.term);
  }
  if (message.kind != "append" || !subject.ids.empty()) {
    return false;
  }
  return log.first_entry > 0 && any_within(subject.entries, log.first_entry, log.last_entry);
}

// For each message, whether it is part of a call that only reads. What a database is asked does not
// count, because a stale read there may be the cause of a violation.
std::vector<bool> reads_of(const Story& story) {
  std::vector<bool> reads(story.messages.size());
  if (!story.calls) {
    return reads;
  }
  for (const calls::Call& call : *story.calls) {
    if (call.request.only_reads() && !call.is_to_database()) {
      for (const std::size_t message :
           {call.request_transfer.first_message, call.answer_transfer.first_message}) {
        if (message < reads.size()) {  // there may be no answer
          reads[message] = true;
        }
      }
    }
  }
  return reads;
}

class Slicer {
 public:
  explicit Slicer(Story& story) : story_(story), nodes_(nodes_of(story)), reads_(reads_of(story)) {}

  void fill(Violation& violation) {
    subject_ = subject_of(story_, nodes_, violation);
    took_part_ = subject_.hosts;
    told_.clear();
    begin_us_ = violation.at_us;
    add_events(violation);
    add_messages(violation);
    if (violation.steps.empty()) {
      add_changes(violation);
    }
    add_finding(violation);
    add_spans(violation);
    in_order(violation.steps);
    violation.named = subject_.ids;
    violation.hosts.assign(subject_.hosts.begin(), subject_.hosts.end());
  }

 private:
  void add(Violation& violation, Step step, Time_us at) {
    violation.steps.push_back(step);
    begin_us_ = std::min(begin_us_, at);
  }

  void add_events(Violation& violation) {
    for (std::size_t i = 0; i < story_.events.size(); ++i) {
      const Event& event = story_.events[i];
      if (event.at_us > violation.at_us) {
        break;
      }
      if (wanted(violation, event)) {
        took_part_.insert(event.host);
        add(violation, {Step::Of::event, i}, event.at_us);
      }
    }
  }

  bool wanted(const Violation& violation, const Event& event) {
    if (concerns_log(subject_, event)) {
      return true;
    }
    if (subject_.entries.contains(member(event, "index")) && kind_of(story_, event).of_entry) {
      return !told_before(event);
    }
    if (subject_.named_in(event.fields)) {
      return (subject_.reads || !kind_of(story_, event).reads) && !told_before(event);
    }
    return nothing_but_hosts() && subject_.hosts.contains(event.host) &&
           lately(violation, event.at_us);
  }

  // A violation that names nothing may follow from what the system has decided: who leads, how many
  // servers there are, and who is left out. The latest decisions of each kind are steps.
  void add_changes(Violation& violation) {
    std::map<std::string_view, int> shown;
    for (std::size_t i = story_.events.size(); i-- > 0;) {
      const Event& event = story_.events[i];
      if (event.at_us > 0 && event.at_us <= violation.at_us && kind_of(story_, event).decides &&
          shown[event.name]++ < kDecisionsShown) {
        took_part_.insert(event.host);
        add(violation, {Step::Of::event, i}, event.at_us);
      }
    }
  }

  // Properties judge while an event happens. So the events of that very moment are steps, whatever
  // they mention.
  void add_finding(Violation& violation) {
    const auto first = std::ranges::lower_bound(story_.events, violation.at_us, {}, &Event::at_us);
    for (auto event = first; event != story_.events.end() && event->at_us == violation.at_us;
         ++event) {
      const auto i = static_cast<std::size_t>(event - story_.events.begin());
      const bool known = std::ranges::any_of(violation.steps, [&](const Step& step) {
        return step.of == Step::Of::event && step.index == i;
      });
      if (!violation.at_end && !known) {
        took_part_.insert(event->host);
        add(violation, {Step::Of::event, i}, event->at_us);
      }
    }
  }

  // Several replicas may report the same fact, which counts once.
  bool told_before(const Event& event) {
    const std::size_t node = event.fields.find(",\"node\":");
    return !told_.emplace(event.name, event.fields.substr(0, node)).second;
  }

  void add_messages(Violation& violation) {
    std::set<std::size_t> taken;
    for (std::size_t i = 0; i < story_.messages.size(); ++i) {
      const Message& message = story_.messages[i];
      if (message.sent_us > violation.at_us) {
        break;
      }
      if (taken.contains(message.answers) || wanted(violation, message, reads_[i])) {
        taken.insert(i);
        took_part_.insert(message.from);
        took_part_.insert(message.to);
        add(violation, {Step::Of::message, i}, message.sent_us);
      }
    }
  }

  bool wanted(const Violation& violation, const Message& message, bool is_read) {
    if (message.kind.starts_with("append") || message.kind == "vote" ||
        message.kind == "snapshot") {
      return concerns_log(subject_, message) ||
             (nothing_but_hosts() && lately(violation, message.sent_us) &&
              (subject_.hosts.contains(message.from) || subject_.hosts.contains(message.to)));
    }
    if (!subject_.named_in(message.detail) && !subject_.named_in(message.label)) {
      return false;
    }
    return !is_read || (subject_.reads && !asked_before(message));
  }

  // A waiting client repeats the same read many times, which counts once. This is not done for
  // requests that change something, because a repeated one may be the cause of the violation.
  bool asked_before(const Message& message) {
    const std::string pair = std::to_string(message.from) + ">" + std::to_string(message.to);
    return !told_.emplace(pair + message.label, message.detail).second;
  }

  bool nothing_but_hosts() const { return subject_.ids.empty() && !subject_.of_the_log(); }
  static bool lately(const Violation& violation, Time_us at) {
    return at + kLately_us >= violation.at_us;
  }

  // Adds when hosts of the other steps were down between the first step and the violation.
  void add_spans(Violation& violation) {
    const Time_us begin = std::max(begin_us_, violation.at_us - kDown_us);
    for (std::size_t i = 0; i < story_.spans.size(); ++i) {
      const Span& span = story_.spans[i];
      const bool is_here = std::ranges::any_of(
          span.hosts, [&](HostIndex host) { return took_part_.contains(host); });
      if (span.family == "down" && is_here && span.until_us >= begin && span.from_us <= violation.at_us) {
        violation.steps.push_back({Step::Of::span, i});
      }
    }
  }

  // Sorts the steps by time. If there are too many, removes messages of Raft first, because the
  // events of Raft say the same.
  void in_order(std::vector<Step>& steps) const {
    sort_steps(story_, steps);
    std::size_t surplus = steps.size() > kStepsMax ? steps.size() - kStepsMax : 0;
    std::erase_if(steps, [&](const Step& step) {
      const bool rafts =
          step.of == Step::Of::message && (story_.messages[step.index].kind.starts_with("append") ||
                                           story_.messages[step.index].kind == "vote");
      const bool goes = rafts && surplus > 0;
      surplus -= goes ? 1 : 0;
      return goes;
    });
    if (steps.size() > kStepsMax) {
      steps.erase(steps.begin(), steps.end() - static_cast<std::ptrdiff_t>(kStepsMax));
    }
  }

  const Story& story_;
  const Nodes nodes_;
  const std::vector<bool> reads_;  // by message
  Subject subject_;
  std::set<HostIndex> took_part_;
  std::set<std::pair<std::string, std::string>> told_;
  Time_us begin_us_ = 0;
};

}  // namespace

void slice(Story& story) {
  Slicer slicer(story);
  for (Violation& violation : story.violations) {
    slicer.fill(violation);
  }
}

void blame(Story& story, Violation& violation, std::vector<Cause> causes) {
  story.causes = std::move(causes);
  std::erase_if(violation.steps, [&](const Step& step) {  // those that slice() has suspected
    return step.of == Step::Of::span && story.spans[step.index].family == "fault";
  });
  std::vector<const Span*> power_faults;
  for (const Span& span : story.spans) {
    if (span.family == "fault" && span.kind.starts_with("power_")) {
      power_faults.push_back(&span);
    }
  }
  const auto is_loss = [&](const Span& span) {
    return span.family == "disk" && span.until_us <= violation.at_us &&
           std::ranges::any_of(power_faults, [&](const Span* fault) {
             return fault->from_us <= span.until_us && span.until_us <= fault->until_us &&
                    std::ranges::count(fault->hosts, span.hosts.front()) > 0;
           });
  };
  for (std::size_t i = 0; i < story.spans.size(); ++i) {
    const Span& span = story.spans[i];
    if ((span.family == "fault" && span.from_us <= violation.at_us) || is_loss(span)) {
      violation.steps.push_back({Step::Of::span, i});
    }
  }
  sort_steps(story, violation.steps);
}

}  // namespace story
