#include "traces/lottery/trail/http_rows.h"

#include <algorithm>
#include <cstdlib>
#include <optional>
#include <regex>

#include "properties/lottery/universe/scenario.h"
#include "system/text/text.h"

namespace trail {
namespace {

using faults::Json;
using story::kNever;
using story::Time_us;
using Kind = Row::Kind;

// The status with which a fault has answered in the callee's place. 0: none has.
std::int64_t injected_status(const story::Story& story, const story::CallRow& row) {
  constexpr Time_us kSameMoment_us = 2000;
  for (const story::Span& span : story.spans) {
    const auto strikes_at = [&](Time_us us) {
      return us != kNever && std::abs(span.from_us - us) <= kSameMoment_us;
    };
    if (span.kind == "call_error" && (strikes_at(row.sent_us) || strikes_at(row.answered_us))) {
      const Json fault = Json::parse(span.detail, nullptr, false);
      if (fault.is_object() && fault.contains("status") &&
          fault.value("at_call", Json::object()).value("operation", "") == row.operation) {
        return fault.at("status");
      }
    }
  }
  return 0;
}

std::string answer_of(const Sources& sources, std::size_t index) {
  const story::CallRow& row = sources.calls[index];
  const calls::Call& call = sources.call(index);
  if (call.answer && !row.is_unanswered()) {
    return sources.phrases.answer_of(call.request, *call.answer);
  }
  if (const std::int64_t status = injected_status(sources.story, row); status != 0) {
    return fmt::format("{} by the fault", status);
  }
  if (row.arrived_us == kNever) {
    return "no answer; it never arrives";
  }
  return row.arrived_us - row.sent_us < 10 * kAtOnce_us
             ? "no answer"
             : fmt::format("no answer; it arrives at {:.1f} s", traces::seconds(row.arrived_us));
}

bool is_about_payment(const Sources& sources, std::size_t index, const Notes::Reading& reading) {
  const calls::Request& request = sources.call(index).request;
  const std::string text = request.text + " " + request.idempotency_key;
  return sources.subject.references().size() <= 1
             ? is_about_subject(sources, index)
             : text.find(reading.payment) != std::string::npos ||
                   (!reading.object.empty() && text.find(reading.object) != std::string::npos);
}

// A step of a payment may take several calls, and its reading goes with the last: the one that has
// just been answered, or else the last that has no answer.
std::optional<std::size_t> call_read_by(const Sources& sources, const Notes::Reading& reading) {
  constexpr Time_us kJustBefore_us = 5000;
  std::optional<std::size_t> answered;
  std::optional<std::size_t> unanswered;
  for (std::size_t i = 0; i < sources.calls.size(); ++i) {
    const story::CallRow& row = sources.calls[i];
    if (sources.caller_of(row) != reading.host || !sources.is_bank(row.callee) ||
        row.sent_us >= reading.at_us || !is_about_payment(sources, i, reading) ||
        sources.call(i).request.text.starts_with("GET /v1/balance_transactions?ending")) {
      continue;
    }
    if (row.is_unanswered()) {
      unanswered = i;
    } else if (row.returned_us <= reading.at_us &&
               row.returned_us + kJustBefore_us >= reading.at_us) {
      answered = i;
    }
  }
  return answered ? answered : unanswered;
}

std::map<std::size_t, std::string> readings_by_call(const Sources& sources) {
  std::map<std::size_t, std::string> readings;
  for (const Notes::Reading& reading : sources.notes.readings) {
    if (reading.at_us <= sources.until_us &&
        sources.subject.is_named_in(std::string_view(reading.payment))) {
      if (const std::optional<std::size_t> call = call_read_by(sources, reading)) {
        readings.emplace(*call, reading.standing);
      }
    }
  }
  return readings;
}

// As the general explanation names the step.
std::string event_of(const Sources& sources, const story::CallRow& row) {
  const std::vector<story::Host>& hosts = sources.story.hosts;
  if (!sources.is_bank(row.callee) || hosts[row.caller].role != "app") {
    return "request";
  }
  return hosts[row.callee].role == "bank" ? "worker.bank_call" : "worker.provider_call";
}

bool is_chosen_by_itself(const Sources& sources, std::size_t index, Time_us last_command_us) {
  const story::CallRow& row = sources.calls[index];
  const std::string& text = sources.call(index).request.text;
  // A list that has the subject's row matters only if nothing has come of it.
  const bool is_idle_poll = (text.starts_with("GET /v1/balance_transactions") ||
                             text.starts_with("GET /v1/settlement")) &&
                            row.sent_us < last_command_us;
  return !sources.subject.is_about_stock() && !is_idle_poll &&
         (sources.is_bank(row.caller) || sources.is_bank(row.callee) ||
          is_to_desk(sources, index)) &&
         is_about_subject(sources, index);
}

// The key of a refund or payout is what shows why there are two.
Kind kind_of(const Sources& sources, std::size_t index, bool has_failed) {
  static const std::regex kMovesMoney(R"(^POST /v1/(charges|refunds|payouts|transfers)\b)");
  const story::CallRow& row = sources.calls[index];
  const std::string& text = sources.call(index).request.text;
  if (sources.is_bank(row.caller) || (is_to_desk(sources, index) && has_failed)) {
    return Kind::read;
  }
  if (sources.is_bank(row.callee) && std::regex_search(text, kMovesMoney)) {
    const bool is_of_lottery = sources.story.hosts[row.caller].role == "app";
    return is_of_lottery && !text.starts_with("POST /v1/charges") ? Kind::essential : Kind::change;
  }
  if (has_failed) {
    return Kind::failure;
  }
  return text.starts_with("POST") ? Kind::decision : Kind::read;
}

// `reading`: may be empty.
Row row_of(const Sources& sources, std::size_t index, const std::string& reading) {
  const story::CallRow& row = sources.calls[index];
  const calls::Call& call = sources.call(index);
  const bool is_answered = call.answer && !row.is_unanswered();
  const bool has_failed = !is_answered || row.has_failed;
  const bool is_event = sources.is_bank(row.caller);
  std::string what = (is_event ? "sends " : "") + sources.phrases.request_of(call);
  if (!is_event || has_failed) {
    const std::string answer = answer_of(sources, index);
    const bool is_obvious = reading.empty() || (!is_answered && reading == "unknown") ||
                            answer.find("status=" + reading) != std::string::npos;
    what += " → " + answer + (is_obvious ? "" : "; taken as " + reading);
  }
  // A look is told when its answer comes, because that is what the next decision rests on.
  const bool is_look = is_answered && call.request.text.starts_with("GET");
  return trail::row_of(
      {.at_us = is_look ? std::min(row.returned_us, sources.until_us) : row.sent_us,
       .who = sources.story.hosts[row.caller].name,
       .what = what,
       .more = ""},
      event_of(sources, row), kind_of(sources, index, has_failed));
}

// What the client has reported rests on these, also if they lack the subject.
void add_last_calls_of_drill(const Sources& sources, Bases& bases) {
  constexpr int kCalls = 3;
  const bool is_about_list = sources.violation.what.find("list") != std::string::npos;
  int left = kCalls;
  for (std::size_t i = sources.calls.size(); i-- > 0 && left > 0;) {
    const story::CallRow& row = sources.calls[i];
    if (row.sent_us <= sources.until_us && sources.is_bank(row.callee) &&
        sources.caller_of(row) == properties::kDrillHost &&
        (!is_about_list || row.operation.ends_with("balance_transactions"))) {
      bases[i] = Kind::essential;
      --left;
    }
  }
}

}  // namespace

bool is_to_desk(const Sources& sources, std::size_t index) {
  return sources.call(index).request.body.find(R"("staff")") != std::string::npos;
}

bool is_about_subject(const Sources& sources, std::size_t index) {
  const calls::Call& call = sources.call(index);
  const calls::Request& request = call.request;
  const std::string_view path = std::string_view(request.text).substr(0, request.text.find('?'));
  // The cursor of a list may be the subject's row.
  const bool is_cursor =
      path.ends_with("balance_transactions") && request.text.find("source=") == std::string::npos;
  return sources.subject.is_named_in(
      std::string_view((is_cursor ? "" : request.text) + " " + request.idempotency_key + " " +
                       request.body + " " + (call.answer ? call.answer->body : "")));
}

std::vector<Row> http_rows(const Sources& sources, Bases bases, Time_us last_command_us) {
  if (sources.violation.property == "S85") {
    add_last_calls_of_drill(sources, bases);
  }
  std::map<std::size_t, std::string> readings = readings_by_call(sources);
  std::vector<Row> rows;
  for (std::size_t i = 0; i < sources.calls.size(); ++i) {
    const story::CallRow& call = sources.calls[i];
    const auto basis = bases.find(i);
    if (call.is_http() && call.sent_us <= sources.until_us &&
        (basis != bases.end() || is_chosen_by_itself(sources, i, last_command_us))) {
      Row& row = rows.emplace_back(row_of(sources, i, readings[i]));
      row.is_change = false;
      row.kind = basis == bases.end() ? row.kind : std::max(row.kind, basis->second);
    }
  }
  return rows;
}

}  // namespace trail
