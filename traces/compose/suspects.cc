#include "traces/compose/suspects.h"

#include <algorithm>
#include <ranges>

#include "faults/input.h"
#include "traces/calls/conflicts.h"
#include "traces/story/slice.h"
#include "traces/story/steps.h"
#include "traces/story/struck_calls.h"
#include "traces/story/subject.h"

namespace compose {
namespace {

using story::Step;

class Suspects {
 public:
  Suspects(const story::Story& story, const story::Violation& violation)
      : story_(story), violation_(violation) {
    if (story.calls) {
      calls_ = *story.calls;
    }
  }

  std::vector<Step> steps(std::size_t most) {
    const bool has_witness = add_witness();
    if (!has_witness && !add_changes_of_named_objects() && story_.race.columns.empty()) {
      add_lost_update();
    }
    const bool has_suspects = !chosen_.empty() || !story_.race.columns.empty();
    const std::size_t lines = most > 10 ? 4 : 2;
    for (const Step& step : violation_.steps) {
      if (step.of == Step::Of::span && story_.spans[step.index].family == "fault" &&
          story_.recipe.faults <= story::kFewFaults) {
        chosen_.emplace(step.of, step.index);
        const story::Span& fault = story_.spans[step.index];
        add_struck_call(fault);
        add_last_lines(fault.from_us, fault.until_us + kAftermath_us, lines / 2, {});
      }
    }
    for (const story::HostIndex host :
         has_witness ? std::vector<story::HostIndex>() : violation_.hosts) {
      add_last_lines(0, violation_.at_us, has_suspects ? lines : kOfCheck, host);
    }
    std::vector<Step> steps;
    for (const auto& [of, index] : chosen_) {
      steps.push_back({of, index});
    }
    sort_steps(story_, steps);
    return steps;
  }

 private:
  static constexpr std::size_t kOfCheck = 8;  // lines; the last one seldom has the reason
  static constexpr story::Time_us kAftermath_us = 500'000;

  bool add_witness() {
    for (std::size_t i = 0; i < story_.events.size(); ++i) {
      if (story_.events[i].name == "history.witness" &&
          story_.events[i].at_us == violation_.at_us) {
        chosen_.emplace(Step::Of::event, i);
      }
    }
    return !chosen_.empty();
  }

  // Of each host, or of one.
  void add_last_lines(story::Time_us from, story::Time_us until, std::size_t count,
                      std::optional<story::HostIndex> only) {
    std::map<story::HostIndex, std::size_t> added;
    for (std::size_t i = story_.events.size(); i-- > 0;) {
      const story::Event& event = story_.events[i];
      if (event.at_us >= from && event.at_us <= std::min(until, violation_.at_us) &&
          event.host == only.value_or(event.host) && added[event.host]++ < count) {
        chosen_.emplace(Step::Of::event, i);
      }
    }
  }

  void add_call(const calls::Call& call) {
    chosen_.emplace(Step::Of::message, call.request_transfer.first_message);
    if (call.answer && call.answer_transfer.sent_us <= violation_.at_us) {
      chosen_.emplace(Step::Of::message, call.answer_transfer.first_message);
    }
  }

  // Also the next call with the same request, which is its retry or its copy.
  void add_struck_call(const story::Span& fault) {
    const calls::Call* const struck = story::call_struck_by(story_, fault);
    if (struck == nullptr || (struck->is_to_database() && !story_.race.columns.empty())) {
      return;
    }
    add_call(*struck);
    add_origin(*struck);
    const auto later = calls_.subspan(static_cast<std::size_t>(struck - calls_.data()) + 1);
    const auto again = std::ranges::find(later, struck->request, &calls::Call::request);
    if (again != later.end() && again->request_transfer.sent_us <= violation_.at_us) {
      add_call(*again);
    }
  }

  // The request of a client that has led to this call.
  void add_origin(const calls::Call& call) {
    for (std::size_t i = call.parent; i != calls::kNone; i = calls_[i].parent) {
      if (story_.hosts[calls_[i].caller].role == "user") {
        chosen_.emplace(Step::Of::message, calls_[i].request_transfer.first_message);
        return;
      }
    }
  }

  // A short name could be there by chance.
  bool is_named(const std::string& name) const {
    constexpr std::size_t kShortest = 8;
    return name.size() >= kShortest && story::names(violation_.what, name);
  }

  // Of the object that it returns. Empty: there is none.
  static std::string id_in_answer(const calls::Call& call) {
    const auto object = faults::Json::parse(call.answer ? call.answer->body : "", nullptr, false);
    const auto id = object.find("id");
    return id != object.end() && id->is_string() ? id->get<std::string>() : "";
  }

  // For each object that the violation names, such as a payment, the latest request that changed
  // it. A request that has not returned the object is known by its idempotency key.
  bool add_changes_of_named_objects() {
    std::set<std::string> seen;
    for (const calls::Call& call : calls_ | std::views::reverse) {
      if (call.protocol != calls::Protocol::http || call.request.writes.empty() ||
          call.request_transfer.sent_us > violation_.at_us) {
        continue;
      }
      const std::string id = id_in_answer(call);
      const std::string& name = is_named(id) ? id : call.request.idempotency_key;
      if (is_named(name) && seen.insert(name).second) {
        seen.insert(call.request.idempotency_key);
        add_call(call);
        add_origin(call);
      }
    }
    return !seen.empty();
  }

  void add_lost_update() {
    if (const auto found = calls::find_lost_update(calls_, violation_.at_us)) {
      for (const std::size_t read : {found->first_read, found->second_read}) {
        add_call(calls_[read]);
        add_origin(calls_[read]);
      }
      add_call(calls_[found->first_write]);
      add_call(calls_[found->second_write]);
    }
  }

  const story::Story& story_;
  const story::Violation& violation_;
  std::span<const calls::Call> calls_;
  std::set<std::pair<Step::Of, std::size_t>> chosen_;
};

}  // namespace

std::vector<Step> steps_to_show(const story::Story& story, const story::Violation& violation,
                                std::size_t most) {
  return Suspects(story, violation).steps(most);
}

}  // namespace compose
