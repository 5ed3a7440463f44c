#include "traces/story/gist.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "traces/story/answers.h"
#include "traces/story/slice.h"

namespace story {
namespace {

constexpr std::size_t kDownMax = 3;    // hosts that are down in the gist, the latest
constexpr std::size_t kAimed = 4;      // a fault that strikes more hosts was aimed at none of them
constexpr std::size_t kLossesMax = 4;  // spans of disks: two for each file

struct Candidate {
  int rank = 0;  // the highest come in first
  std::size_t place = 0;
};

class Chooser {
 public:
  Chooser(const Story& story, const Violation& violation)
      : story_(story), violation_(violation), steps_(violation.steps), answers_(story) {
    for (const Step& step : steps_) {
      if (step.of == Step::Of::message && answers_.failed(step.index)) {
        failed_.push_back(&story.messages[step.index]);
      }
    }
  }

  // Later steps come first among equals, because they are nearer to the violation.
  std::vector<Step> choose(std::size_t most) {
    std::vector<Candidate> candidates;
    for (std::size_t place = steps_.size(); place-- > 0;) {
      if (const int rank = rank_of(steps_[place]); rank > 0) {
        candidates.push_back({rank, place});
      }
    }
    std::ranges::sort(candidates, std::greater(), [](const Candidate& candidate) {
      return std::pair(candidate.rank, candidate.place);
    });
    candidates.resize(std::min(most, candidates.size()));
    std::ranges::sort(candidates, {}, &Candidate::place);
    std::vector<Step> chosen;
    for (const Candidate& candidate : candidates) {
      chosen.push_back(steps_[candidate.place]);
    }
    return chosen;
  }

 private:
  static constexpr int kMatters = 4;   // lighter events only fill the room that is left
  static constexpr int kLatest = 100;  // the latest event of a kind that matters
  static constexpr int kFailed = 120;  // a message that nobody answered
  static constexpr int kFound = 300;   // an event of the very moment
  static constexpr int kFault = 200;
  static constexpr int kHeaviest = 9;   // the weight of events such as those that move money
  static constexpr int kMovements = 3;  // of them in the gist: one alone is seldom wrong

  int rank_of(const Step& step) {
    return step.of == Step::Of::span      ? rank_of_span(story_.spans[step.index])
           : step.of == Step::Of::message ? rank_of_message(step.index)
                                          : rank_of_event(story_.events[step.index]);
  }

  int rank_of_event(const Event& event) {
    seen_any_ = true;
    const int times = seen_[event.name]++;
    const int weight = kind_of(story_, event).weight;
    const bool matters = weight >= kMatters;
    const int latest = weight == kHeaviest ? kMovements : 1;
    return event.at_us == 0                                ? 0
           : event.at_us == violation_.at_us && times == 0 ? kFound + weight
           : times < latest && matters                     ? kLatest + weight
                                                           : weight * 10 - 15 * times;
  }

  int rank_of_message(std::size_t index) {
    const Message& message = story_.messages[index];
    const bool matters =
        answers_.failed(index) && (message.kind == "request" || message.kind == "data");
    return matters && seen_["message " + message.label]++ == 0 ? kFailed : 0;
  }

  // That a host is down counts if it explains why a message failed.
  int rank_of_span(const Span& span) {
    if (span.family == "disk") {
      return losses_++ < kLossesMax ? kFault : 0;
    }
    if (span.family == "fault") {
      return story_.recipe.faults <= kFewFaults ? kFault : 0;
    }
    const bool counts = seen_any_ && span.hosts.size() <= kAimed && explains(span);
    return counts && down_++ < kDownMax ? kFault : 0;
  }

  bool explains(const Span& span) const {
    const auto strikes = [&](HostIndex host) { return std::ranges::count(span.hosts, host) > 0; };
    return std::ranges::any_of(failed_, [&](const Message* message) {
      return message->sent_us <= span.until_us + kSoon_us &&
             message->sent_us + kSoon_us >= span.from_us && strikes(message->to) &&
             (span.hosts.size() == 1 || strikes(message->from));
    });
  }

  static constexpr Time_us kSoon_us = 500'000;

  const Story& story_;
  const Violation& violation_;
  const std::vector<Step>& steps_;
  const Answers answers_;
  std::vector<const Message*> failed_;
  std::map<std::string, int> seen_;  // from the violation backwards
  std::size_t down_ = 0;
  std::size_t losses_ = 0;
  bool seen_any_ = false;
};

}  // namespace

std::vector<Step> gist_of(const Story& story, const Violation& violation, std::size_t most) {
  return Chooser(story, violation).choose(most);
}

}  // namespace story
