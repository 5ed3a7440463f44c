#include "traces/compose/suspects.h"

#include <algorithm>
#include <regex>

#include "traces/story/slice.h"
#include "traces/story/steps.h"

namespace compose {
namespace {

using story::Step;

class Suspects {
 public:
  Suspects(const story::Story& story, const story::Violation& violation)
      : story_(story), violation_(violation), answer_to_(story.messages.size(), story::kNobody) {
    for (std::size_t i = 0; i < story.messages.size(); ++i) {
      if (story.messages[i].answers != story::kNobody) {
        answer_to_[story.messages[i].answers] = i;
      }
    }
  }

  std::vector<Step> steps(std::size_t most) {
    const bool has_witness = add_witness();
    if (!has_witness && !add_payments()) {
      add_lost_update();
    }
    const bool has_suspects = !chosen_.empty();
    const std::size_t lines = most > 10 ? 4 : 2;
    for (const Step& step : violation_.steps) {
      if (step.of == Step::Of::span && story_.spans[step.index].family == "fault" &&
          story_.recipe.faults <= story::kFewFaults) {
        chosen_.emplace(step.of, step.index);
        const story::Span& fault = story_.spans[step.index];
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
  static constexpr story::Time_us kOneRequest_us = 5'000'000;

  const story::Message& message(std::size_t index) const { return story_.messages[index]; }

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

  void add_call(std::size_t request) {
    chosen_.emplace(Step::Of::message, request);
    if (const std::size_t answer = answer_to_[request];
        answer != story::kNobody && message(answer).sent_us <= violation_.at_us) {
      chosen_.emplace(Step::Of::message, answer);
    }
  }

  // The latest request of a client that the sender of this one had not answered yet.
  void add_origin(std::size_t call) {
    for (std::size_t i = call; i-- > 0;) {
      const bool was_open = answer_to_[i] == story::kNobody || answer_to_[i] > call;
      if (message(i).kind == "request" && message(i).to == message(call).from && was_open &&
          message(i).arrived_us <= message(call).sent_us &&
          story_.hosts[message(i).from].role == "user" && origins_.insert(i).second) {
        chosen_.emplace(Step::Of::message, i);
        return;
      }
    }
  }

  // The bank names the two objects and their keys.
  bool add_payments() {
    static const std::regex kMention(
        R"(\b((?:pi|re|tr)_[0-9a-f]{24})(?: under the key ([^, ]+))?)");
    const std::string& text = violation_.what;
    for (std::sregex_iterator it(text.begin(), text.end(), kMention); it != std::sregex_iterator();
         ++it) {
      for (std::size_t i = story_.messages.size(); i-- > 0;) {
        const bool has_key =
            (*it)[2].matched && message(i).label.ends_with(", key " + (*it)[2].str());
        const bool made_it = answer_to_[i] != story::kNobody &&
                             message(answer_to_[i]).detail.find((*it)[1]) != std::string::npos;
        if (message(i).sent_us <= violation_.at_us && message(i).label.starts_with("POST") &&
            (has_key || made_it) && !chosen_.contains({Step::Of::message, i})) {
          add_call(i);
          add_origin(i);
          break;
        }
      }
    }
    return !chosen_.empty();
  }

  // The next statement of the reader that changes the table.
  std::size_t write_after(std::size_t read, const std::regex& write, std::size_t but) const {
    for (std::size_t i = answer_to_[read];
         i < story_.messages.size() && message(i).sent_us < message(read).sent_us + kOneRequest_us;
         ++i) {
      if (i != but && message(i).from == message(read).from && message(i).to == message(read).to &&
          std::regex_search(message(i).detail, write)) {
        return i;
      }
    }
    return story::kNobody;
  }

  // The answer after which others see the write: that of its COMMIT, or its own outside a
  // transaction. kNobody: it failed, or was rolled back.
  std::size_t published(std::size_t write) const {
    static const std::regex kBound(
        R"((^|; *)(?:(BEGIN|START)|COMMIT|END|ROLLBACK(?! +TO)|ABORT)\b)", std::regex::icase);
    std::size_t last = write;
    for (std::size_t i = write + 1; i < story_.messages.size(); ++i) {
      if (std::smatch bound; message(i).stream == message(write).stream &&
                             std::regex_search(message(i).detail, bound, kBound)) {
        last = bound[2].matched ? write : i;
        break;
      }
    }
    const auto has_failed = [this](std::size_t call) {
      return answer_to_[call] == story::kNobody ||
             message(answer_to_[call]).detail.find("ERROR: ") != std::string::npos ||
             message(answer_to_[call]).detail.ends_with("ROLLBACK");
    };
    return has_failed(write) || has_failed(last) ? story::kNobody : answer_to_[last];
  }

  // Two equal SELECTs get the same answer, and then both senders change that table. The second has
  // read before the first has committed.
  void add_lost_update() {
    static const std::regex kRead(R"(\bSELECT\b.*?\bFROM +"?([A-Za-z0-9_]+))", std::regex::icase);
    std::map<std::tuple<story::HostIndex, std::string, std::string>, std::size_t> latest;
    for (std::size_t i = 0; i < story_.messages.size() && message(i).sent_us <= violation_.at_us;
         ++i) {
      std::smatch table;
      if (answer_to_[i] == story::kNobody || !std::regex_search(message(i).detail, table, kRead)) {
        continue;
      }
      const auto [known, is_first] =
          latest.try_emplace({message(i).to, message(i).detail, message(answer_to_[i]).detail}, i);
      const std::size_t other = std::exchange(known->second, i);
      if (is_first || message(i).sent_us > message(other).sent_us + kOneRequest_us) {
        continue;
      }
      const std::regex write(
          R"(\b(UPDATE|INSERT +INTO|DELETE +FROM) +"?)" + table[1].str() + R"(\b)",
          std::regex::icase);
      const std::size_t first = write_after(other, write, story::kNobody);
      const std::size_t second = write_after(i, write, first);
      if (first != story::kNobody && second != story::kNobody &&
          published(first) != story::kNobody && published(second) != story::kNobody &&
          published(first) > i) {
        for (const std::size_t call : {other, i, first, second}) {
          add_call(call);
        }
        add_origin(i);
        add_origin(other);
        return;
      }
    }
  }

  const story::Story& story_;
  const story::Violation& violation_;
  std::vector<std::size_t> answer_to_;  // by message
  std::set<std::pair<Step::Of, std::size_t>> chosen_;
  std::set<std::size_t> origins_;
};

}  // namespace

std::vector<Step> steps_to_show(const story::Story& story, const story::Violation& violation,
                                std::size_t most) {
  return Suspects(story, violation).steps(most);
}

}  // namespace compose
