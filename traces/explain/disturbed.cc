#include "traces/explain/disturbed.h"

#include <algorithm>
#include <optional>

#include "faults/input.h"

namespace run_diff {
namespace {

std::optional<Disturbance> disturbance_of(const story::CallRow& call) {
  using Kind = Disturbance::Kind;
  if (call.arrived_us == story::kNever) {
    return Disturbance{.kind = Kind::request_lost};
  }
  if (const story::Time_us took_us = call.arrived_us - call.sent_us; took_us >= kLate_us) {
    return Disturbance{.kind = Kind::request_late, .delay_us = took_us};
  }
  if (call.is_unanswered()) {
    return Disturbance{.kind = Kind::answer_lost};
  }
  if (const story::Time_us took_us = call.returned_us - call.answered_us; took_us >= kLate_us) {
    return Disturbance{.kind = Kind::answer_late, .delay_us = took_us};
  }
  return std::nullopt;
}

bool meets(const story::Span& span, const story::CallRow& call) {
  constexpr story::Time_us kServed_us = 2'000'000;  // if no answer tells for how long
  const story::Time_us until_us =
      call.answered_us == story::kNever ? call.sent_us + kServed_us : call.answered_us + kLate_us;
  return span.family == "fault" && span.from_us <= until_us && call.sent_us <= span.until_us &&
         std::ranges::any_of(span.hosts, [&](story::HostIndex host) {
           return host == call.caller || host == call.callee;
         });
}

}  // namespace

std::vector<Disturbance> disturbances(const Run& run) {
  std::vector<Disturbance> found;
  const std::vector<story::Span>& spans = run.story.spans;
  for (std::size_t i = 0; i < run.calls.size(); ++i) {
    std::optional<Disturbance> it = disturbance_of(run.calls[i]);
    if (!it) {
      continue;
    }
    const auto fault = std::ranges::find_if(
        spans, [&](const story::Span& span) { return meets(span, run.calls[i]); });
    if (fault != spans.end()) {
      it->call = i;
      it->span = static_cast<std::size_t>(fault - spans.begin());
      found.push_back(*it);
    }
  }
  return found;
}

// Of the calls of its site, the one that is nearest to the moment of the fault.
std::size_t struck_call(const Run& run, const story::Span& fault) {
  const auto json = faults::Json::parse(fault.detail, nullptr, false);
  if (fault.family != "fault" || !json.contains("at_call")) {
    return story::kNobody;
  }
  const faults::Json& site = json.at("at_call");
  constexpr story::Time_us kAtOnce_us = 2000;
  const story::Time_us after_us =
      json.at("kind") == "call_error" ? 0 : site.value("after_us", story::Time_us{0});
  if (after_us > kAtOnce_us) {
    return story::kNobody;
  }
  const story::Time_us at_us = fault.from_us - after_us;
  const bool is_at_answer = site.at("moment") == "answer";
  std::size_t nearest = story::kNobody;
  story::Time_us least_us = kLate_us;
  for (std::size_t i = 0; i < run.calls.size(); ++i) {
    const story::CallRow& call = run.calls[i];
    const story::Time_us distance_us =
        std::abs((is_at_answer ? call.answered_us : call.sent_us) - at_us);
    if (distance_us < least_us && site.at("operation") == call.operation &&
        site.at("callers").at(0) == run.story.hosts[call.caller].name &&
        site.at("callees").at(0) == run.story.hosts[call.callee].name) {
      nearest = i;
      least_us = distance_us;
    }
  }
  return nearest;
}

}  // namespace run_diff
