#include "traces/story/struck_calls.h"

#include <algorithm>

#include "faults/input.h"

namespace story {
namespace {

// Empty unless it is a fault with `at_call`.
faults::Json fault_at_call(const Span& span) {
  const auto fault = faults::Json::parse(span.detail, nullptr, false);
  return span.family == "fault" && fault.contains("at_call") ? fault : faults::Json::object();
}

// The message at which the fault strikes; calls::kNone: the call has none.
std::size_t message_at(const calls::Call& call, const faults::Json& site) {
  return site.at("moment") == "answer" ? call.answer_transfer.first_message
                                       : call.request_transfer.last_message;
}

}  // namespace

const calls::Call* call_struck_by(const Story& story, const Span& fault) {
  const faults::Json json = fault_at_call(fault);
  if (json.empty() || !story.calls) {
    return nullptr;
  }
  const faults::Json& site = json.at("at_call");
  const bool is_delayed = json.at("kind") != "call_error";
  const Time_us at_us = fault.from_us - (is_delayed ? site.value("after_us", Time_us{0}) : 0);
  for (const calls::Call& call : *story.calls) {
    const std::size_t message = message_at(call, site);
    if (message != calls::kNone && story.messages[message].sent_us == at_us &&
        site.at("callers").at(0) == story.hosts[call.caller].name &&
        site.at("callees").at(0) == story.hosts[call.callee].name) {
      return &call;
    }
  }
  return nullptr;
}

void mark_struck_messages(Story& story) {
  for (const Span& span : story.spans) {
    const calls::Call* const call = call_struck_by(story, span);
    if (call == nullptr) {
      continue;
    }
    const faults::Json fault = fault_at_call(span);
    const std::string effect = fault.value("effect", "");
    const bool is_of_answer = fault.at("at_call").at("moment") == "answer";
    const calls::Transfer& transfer = is_of_answer ? call->answer_transfer : call->request_transfer;
    for (const std::size_t index : {transfer.first_message, transfer.last_message}) {
      Message& message = story.messages[index];
      if (effect == "lose" || effect == "error") {
        message.fate = Fate::lost;
        message.arrived_us = kNever;
      } else if (effect.ends_with("hold") && message.fate == Fate::arrived) {
        message.arrived_us = std::max(message.arrived_us, span.until_us);
      }
    }
  }
}

}  // namespace story
