#include "traces/story/words.h"

#include "faults/input.h"
#include "system/text/json_text.h"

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
  if (step.of == Step::Of::span) {
    return line_of(story_.spans[step.index]);
  }
  if (step.of == Step::Of::event) {
    const Event& event = story_.events[step.index];
    return told(event.at_us, {{"of", "event"}, {"words", words_of(story_, event)}}, {event.host});
  }
  const Message& message = story_.messages[step.index];
  const bool arrived = message.fate == Fate::arrived;
  return told(message.sent_us,
              {{"of", "message"},
               {"kind", message.kind},
               {"label", message.label},
               {"fate", static_cast<int>(message.fate)},
               {"took_us", arrived ? message.arrived_us - message.sent_us : kNever},
               {"resent", message.resent},
               {"unanswered", answers_.lacks(step.index)}},
              {message.from, message.to});
}

Line Words::line_of(const Span& span) {
  return told(span.from_us,
              {{"of", "span"},
               {"family", span.family},
               {"kind", span.kind},
               {"detail", span.detail},
               {"words", setting_of(story_, span.detail)},
               {"took_us", span.until_us - span.from_us}},
              span.hosts);
}

Line Words::told(Time_us at_us, Json step, const std::vector<HostIndex>& hosts) {
  step["all"] = story_.hosts.size();
  step["hosts"] = Json::array();
  for (const HostIndex host : hosts) {
    step["hosts"].push_back(story_.hosts[host].name);
  }
  const Json words = Json::parse(script_.call<std::string>("tell", traces::dumped(step)));
  return {at_us, words.at("who"), words.at("what"), words.at("more")};
}

}  // namespace story
