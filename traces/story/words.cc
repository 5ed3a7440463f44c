#include "traces/story/words.h"

#include "faults/input.h"
#include "traces/story/json.h"

namespace story {
namespace {

using faults::Json;

}  // namespace

Words::Words(const Story& story)
    : story_(story), script_("words.js", words_script()), answers_(story) {}

std::string Words::headline(std::string_view property) {
  return headline_of(story_, property);
}

Line Words::line(const Step& step) {
  Json json{{"all", story_.hosts.size()}};
  std::vector<HostIndex> hosts;
  Line line;
  if (step.of == Step::Of::event) {
    const Event& event = story_.events[step.index];
    json.update({{"of", "event"}, {"words", words_of(story_, event)}});
    hosts = {event.host};
    line.at_us = event.at_us;
  } else if (step.of == Step::Of::message) {
    const Message& message = story_.messages[step.index];
    const bool arrived = message.fate == Fate::arrived;
    json.update({{"of", "message"},
                 {"kind", message.kind},
                 {"label", message.label},
                 {"fate", static_cast<int>(message.fate)},
                 {"took_us", arrived ? message.arrived_us - message.sent_us : kNever},
                 {"resent", message.resent},
                 {"unanswered", answers_.lacks(step.index)}});
    hosts = {message.from, message.to};
    line.at_us = message.sent_us;
  } else {
    const Span& span = story_.spans[step.index];
    json.update({{"of", "span"},
                 {"family", span.family},
                 {"kind", span.kind},
                 {"detail", span.detail},
                 {"words", setting_of(story_, span.detail)},
                 {"took_us", span.until_us - span.from_us}});
    hosts = span.hosts;
    line.at_us = span.from_us;
  }
  for (const HostIndex host : hosts) {
    json["hosts"].push_back(story_.hosts[host].name);
  }
  const Json told = Json::parse(script_.call<std::string>("tell", dumped(json)));
  line.who = told.at("who");
  line.what = told.at("what");
  line.more = told.at("more");
  return line;
}

}  // namespace story
