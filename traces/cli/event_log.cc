#include "traces/cli/event_log.h"

#include <utility>

#include "faults/plan.h"
#include "traces/story/json.h"
#include "traces/terminal/colour.h"
#include "traces/text.h"
#include "traces/trace.h"

namespace cli {
namespace {

using faults::Json;
using story::dumped;

constexpr std::size_t kFieldShown = 160;  // bytes; the text output cuts longer fields

// Simple words as they are, and everything else as JSON, so that no value can break the line.
std::string shown(const Json& value) {
  constexpr std::string_view kWord =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-.:/";
  std::string text = dumped(value);
  if (value.is_string()) {
    const auto& word = value.get_ref<const std::string&>();
    text = !word.empty() && word.find_first_not_of(kWord) == word.npos ? word : text;
  }
  return story::shortened(text, kFieldShown);
}

}  // namespace

void print_line(const Json& json) { traces::say("{}\n", dumped(json)); }

void EventLog::line(simnet::Time at, const std::string& host, const std::string& name,
                    const Json& fields, const char* colour) const {
  std::string text;
  for (const auto& [member, value] : fields.items()) {
    text += "  " + member + "=" + shown(value);
  }
  const std::int64_t at_us = traces::microseconds(at);
  traces::say("{:6}.{:06}  {:10} {}{:18}{}{}\n", at_us / 1'000'000, at_us % 1'000'000, host,
              options_.colour ? colour : "", name, options_.colour ? terminal::kPlain : "", text);
}

void EventLog::on_event(simnet::Time at, const std::string& host, const env::EventRef& event) {
  if (!told(at) || !options_.followed.is_about(host, event)) {
    return;
  }
  ++lines_;
  const std::string name(event.name());
  if (!options_.json) {
    line(at, host, name, Json::parse(event.describe()), terminal::kDim);
    return;
  }
  print_line({{"type", "event"},
              {"at_us", traces::microseconds(at)},
              {"host", host},
              {"name", name},
              {"fields", Json::parse(event.describe())}});
}

void EventLog::on_fault(simnet::Time at, const faults::Fault& fault, bool strikes) {
  if (!told(at) || !options_.followed.is_about(fault)) {
    return;
  }
  ++lines_;
  Json fields = faults::to_json(fault);
  if (!options_.json) {
    fields.erase("kind");
    fields.erase("at_ms");
    line(at, strikes ? "FAULT" : "fault ends", std::string(faults::to_string(fault.kind)), fields,
         strikes ? terminal::kRed : terminal::kGreen);
    return;
  }
  print_line({{"type", "fault"},
              {"at_us", traces::microseconds(at)},
              {"strikes", strikes},
              {"fault", std::move(fields)}});
}

}  // namespace cli
