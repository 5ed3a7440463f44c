#include "traces/commands/run/listing.h"

#include <algorithm>

#include "faults/nearest.h"
#include "system/text/json_text.h"
#include "system/text/text.h"
#include "traces/causes/explanation.h"
#include "traces/explain/call_words.h"
#include "traces/story/in_order.h"
#include "traces/story/steps.h"
#include "traces/terminal/colour.h"
#include "traces/terminal/words.h"

namespace commands {
namespace {

bool has_text(const std::string& whole, const std::string& text) {
  return whole.find(text) != std::string::npos;
}

class Listing {
 public:
  Listing(const story::Story& story, const Shown& shown)
      : story_(story), shown_(shown), calls_(story::call_rows(story)), run_(story, calls_) {
    for (const std::string& name : shown.services) {
      add_hosts_of(name);
    }
  }

  std::string text(story::Time_us until_us) {
    for (std::size_t i = 0; i < calls_.size(); ++i) {
      if (is_wanted(i)) {
        add_call(i);
      }
    }
    const bool has_no_call = lines_.empty() && !(shown_.request.empty() && shown_.site.empty());
    if (!shown_.json) {
      add_steps();
    }
    story::in_order(lines_, &ListedLine::at_us);
    const Period period(shown_.from, shown_.until);
    std::string text = has_no_call && !shown_.json ? "No call matches the filters.\n" : "";
    for (const ListedLine& line : lines_) {
      const simnet::Time at{std::chrono::microseconds(line.at_us)};
      text += at >= period.from && at <= period.until && line.at_us <= until_us ? line.text : "";
    }
    return text;
  }

 private:
  struct ListedLine {
    story::Time_us at_us = 0;
    std::string text;
  };

  void add_hosts_of(const std::string& name) {
    std::vector<std::string> names;
    bool is_known = false;
    for (story::HostIndex host = 0; host < story_.hosts.size(); ++host) {
      names.push_back(run_.service(host));
      if (name == run_.service(host) || name == story_.hosts[host].name) {
        hosts_.insert(host);
        is_known = true;
      }
    }
    if (!is_known) {
      throw faults::InputError("--service: expected a service or a machine of the run, got \"" +
                               name + "\"" + faults::did_you_mean(name, names));
    }
  }

  bool is_of_service(story::HostIndex host) const {
    return hosts_.empty() || hosts_.contains(host);
  }

  // As the reports of the aimed search name it, and with either arrow.
  bool is_at_site(std::size_t index) const {
    const story::CallRow& call = calls_[index];
    const std::size_t group = run_.group_of(index);
    const std::string rest =
        run_.service(call.callee) + " " + call.operation +
        (group != index && run_.is_request(group) ? ", for " + calls_[group].operation : "");
    return has_text(run_.service(call.caller) + " -> " + rest, shown_.site) ||
           has_text(run_.service(call.caller) + " → " + rest, shown_.site);
  }

  bool is_wanted(std::size_t index) const {
    const story::CallRow& call = calls_[index];
    return (is_of_service(call.caller) || is_of_service(call.callee)) &&
           (shown_.site.empty() || is_at_site(index)) &&
           (shown_.request.empty() ||
            has_text(whole_request(run_, run_.group_of(index)), shown_.request));
  }

  void add_line(story::Time_us at_us, const std::string& who, const std::string& what) {
    const std::string name = fmt::format("{:10}", input::harmless(who));
    const char* const tone = who == "FAULT" || who == "VIOLATED" ? terminal::kRed : terminal::kBold;
    lines_.push_back({.at_us = at_us,
                      .text = fmt::format("{:9.4f} s  {} {}\n", traces::seconds(at_us),
                                          colour_ ? tone + name + terminal::kPlain : name,
                                          input::harmless(what))});
  }

  void add_call(std::size_t index) {
    const story::CallRow& call = calls_[index];
    const std::size_t group = run_.group_of(index);
    const bool has_request = group != index && run_.is_request(group);
    const bool is_answered = call.answer_message != story::kNobody;
    const std::string fate = run_diff::fate_of(call);
    const std::string end = (fate.empty() ? "" : " (" + fate + ")") +
                            (has_request ? "  [for " + calls_[group].request + "]" : "");
    const std::string who = ends_of(run_, index);
    const std::string request = whole_request(run_, index);
    const std::string answer = is_answered ? run_diff::whole_answer(call) : "";
    if (!has_text(who + " " + request + " " + answer + end, shown_.follow)) {
      return;
    }
    served_.push_back(index);
    if (shown_.json) {
      const faults::Json json{{"type", "call"},
                              {"at_us", call.sent_us},
                              {"caller", story_.hosts[call.caller].name},
                              {"callee", story_.hosts[call.callee].name},
                              {"operation", call.operation},
                              {"request", request},
                              {"answer", is_answered ? faults::Json(answer) : faults::Json()},
                              {"fate", fate},
                              {"for", has_request ? calls_[group].request : ""}};
      lines_.push_back({.at_us = call.sent_us, .text = traces::dumped(json) + "\n"});
    } else if (call.is_http() && !shown_.calls && !shown_.filters_calls() &&
               shown_.follow.empty()) {
      add_line(call.sent_us, who,
               " " + brief_request(run_, index, {}) +
                   (is_answered ? " → " + brief_answer(run_, index) : "") + end);
    } else {
      add_line(call.sent_us, who, " " + request + (is_answered ? " → " + answer : "") + end);
    }
  }

  // With --request or --site: what a host prints while it serves one of the calls.
  bool is_wanted(const story::Event& event) const {
    const auto is_within = [&](std::size_t index) {
      const story::CallRow& call = calls_[index];
      constexpr story::Time_us kAfterwards_us = 1000;
      return call.callee == event.host && call.sent_us <= event.at_us &&
             event.at_us <= std::max(call.answered_us, call.arrived_us) + kAfterwards_us;
    };
    return is_of_service(event.host) && ((shown_.request.empty() && shown_.site.empty()) ||
                                         std::ranges::any_of(served_, is_within));
  }

  void add_steps() {
    story::Words words(story_);
    for (const story::Step& step : all_steps(story_)) {
      const bool is_event = step.of == story::Step::Of::event;
      if (is_event ? !is_wanted(story_.events[step.index])
                   : story_.spans[step.index].family != "fault" && shown_.filters_calls()) {
        continue;
      }
      const story::Line line = words.line(step);
      if (has_text(line.who + " " + line.what, shown_.follow)) {
        add_line(line.at_us, line.who, line.what + (line.more.empty() ? "" : ", " + line.more));
      }
    }
    for (const story::Violation& it : story_.violations) {
      if (has_text("VIOLATED " + it.property + ": " + it.what, shown_.follow)) {
        add_line(it.at_us, "VIOLATED", it.property + ": " + it.what);
      }
    }
  }

  const story::Story& story_;
  const Shown& shown_;
  const bool colour_ = terminal::wants_colour(shown_.color);
  const run_diff::Calls calls_;
  const run_diff::Run run_;
  std::set<story::HostIndex> hosts_;  // empty: all
  std::vector<std::size_t> served_;   // the calls that have a line
  std::vector<ListedLine> lines_;
};

}  // namespace

std::string listing_of(const story::Story& story, const Shown& shown, story::Time_us until_us) {
  return Listing(story, shown).text(until_us);
}

}  // namespace commands
