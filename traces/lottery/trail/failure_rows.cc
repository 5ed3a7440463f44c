#include "traces/lottery/trail/failure_rows.h"

#include <algorithm>
#include <set>

namespace trail {
namespace {

// `operation` has a line for each thing that the call does, of which the first stands for all.
Row failure_row(story::Time_us at_us, const std::string& host, const std::string& operation,
                const char* fate) {
  const std::string what = operation.substr(0, operation.find('\n')) + " → " + fate;
  return row_of({.at_us = at_us, .who = host, .what = what, .more = ""}, "request",
                Row::Kind::failure);
}

std::set<std::size_t> applied_proposals(const std::vector<Entry>& entries) {
  std::set<std::size_t> applied;
  for (const Entry& entry : entries) {
    for (const Command& command : entry.commands) {
      if (command.call) {
        applied.insert(*command.call);
      }
    }
  }
  return applied;
}

bool is_of(const Notes::Loss& loss, const calls::Call& call) {
  constexpr story::Time_us kSameMoment_us = 100;
  const story::Time_us after_us = call.request_transfer.sent_us - loss.at_us;
  if (after_us < 0 || after_us > kSameMoment_us) {
    return false;
  }
  if (call.protocol != calls::Protocol::http) {
    return loss.operation.find('/') == std::string::npos;
  }
  return call.request.text.starts_with(loss.operation) &&
         loss.request.find(call.request.idempotency_key) != std::string::npos;
}

}  // namespace

std::vector<story::CallRow> calls_as_callers_saw_them(const story::Story& story,
                                                      const Notes& notes) {
  std::vector<story::CallRow> rows = story::call_rows(story);
  for (const Notes::Loss& loss : notes.losses) {
    for (std::size_t i = 0; i < rows.size() && !loss.is_of_request; ++i) {
      if (is_of(loss, (*story.calls)[i]) && story.hosts[rows[i].caller].name == loss.host) {
        rows[i].returned_us = story::kNever;
      }
    }
  }
  return rows;
}

std::vector<Row> failure_rows(const Sources& sources) {
  std::vector<Row> rows;
  if (sources.subject.is_about_stock()) {
    return rows;
  }
  for (const Notes::Loss& loss : sources.notes.losses) {
    if (loss.is_of_request && loss.at_us <= sources.until_us &&
        sources.subject.is_named_in(std::string_view(loss.request))) {
      rows.push_back(
          failure_row(loss.at_us, loss.host, loss.operation, "no answer; it never arrives"));
    }
  }
  const std::set<std::size_t> applied = applied_proposals(sources.entries);
  for (std::size_t i = 0; i < sources.calls.size(); ++i) {
    const story::CallRow& row = sources.calls[i];
    const auto names_subject = [&](const calls::Parameter& it) {
      return sources.subject.is_named_in(std::string_view(it.value.value_or("")));
    };
    if (row.protocol == calls::Protocol::rpc && row.sent_us <= sources.until_us &&
        sources.story.hosts[row.caller].role == "app" && !applied.contains(i) &&
        row.is_unanswered() && row.operation != "read session" &&
        std::ranges::any_of(sources.call(i).request.parameters, names_subject)) {
      rows.push_back(failure_row(row.sent_us, sources.caller_of(row), row.operation,
                                 "no answer of the ledger"));
    }
  }
  return rows;
}

}  // namespace trail
