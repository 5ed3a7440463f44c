#include "traces/story/call_rows.h"

#include <algorithm>

#include "simnet/calls/sql_effects.h"
#include "simnet/calls/words.h"
#include "system/text/json_text.h"
#include "system/text/percent.h"
#include "system/text/plain_text.h"

namespace story {
namespace {

constexpr std::size_t kRowWords_bytes = 4000;
constexpr std::size_t kRowValue_bytes = 400;
constexpr std::size_t kRowValues = 120;  // of a request or an answer

std::string form_decoded(std::string_view text) {
  std::string spaced(text);
  std::ranges::replace(spaced, '+', ' ');
  return traces::percent_decoded(spaced);
}

bool is_form(std::string_view body) {
  return body.find('=') != std::string_view::npos &&
         std::ranges::all_of(body, [](char c) { return c > ' ' && c <= '~' && c != '<'; });
}

// Secrets are replaced before a text is cut.
class RowMaker {
 public:
  explicit RowMaker(const Story& story)
      : story_(story), redactor_(story.redactor ? *story.redactor : traces::Redactor()) {}

  CallRow row_of(const calls::Call& call) const {
    const calls::Request& request = call.request;
    CallRow row;
    row.caller = call.caller;
    row.callee = call.callee;
    row.protocol = call.protocol;
    row.access = !request.writes.empty()  ? CallRow::Access::write
                 : !request.reads.empty() ? CallRow::Access::read
                                          : CallRow::Access::other;
    row.connection = call.connection;
    row.transaction = call.transaction;
    row.parent = call.parent;
    row.request_message = call.request_transfer.first_message;
    row.sent_us = call.request_transfer.sent_us;
    row.arrived_us = arrival_of(call.request_transfer);
    row.operation = site_operation(call, redactor_);
    row.request = line_of(request_words(call, redactor_), kRowWords_bytes);
    row.awaits_answer = request.awaits_answer;
    for (const std::set<std::string>* const names : {&request.writes, &request.reads}) {
      for (const std::string& name : *names) {
        row.data.push_back(line_of(redactor_.redacted_piece(name), kRowValue_bytes));
      }
    }
    add_request_values(call, row);
    if (call.answer) {
      add_answer(call, *call.answer, row);
    }
    return row;
  }

 private:
  // A fault of a call changes the message, and not the transfer.
  Time_us arrival_of(const calls::Transfer& transfer) const {
    return transfer.last_message < story_.messages.size()
               ? story_.messages[transfer.last_message].arrived_us
               : kNever;
  }

  bool is_abandoned(const calls::Call& call) const {
    const std::size_t last = call.answer_transfer.last_message;
    if (last >= story_.messages.size() || story_.messages[last].fate != Fate::refused) {
      return false;
    }
    constexpr Time_us kUnderWay_us = 1'000'000;
    return std::ranges::none_of(story_.spans, [&](const Span& span) {
      return span.family == "fault" && span.until_us >= call.request_transfer.sent_us &&
             span.from_us <= story_.messages[last].sent_us + kUnderWay_us &&
             std::ranges::any_of(span.hosts, [&](HostIndex host) {
               return host == call.caller || host == call.callee;
             });
    });
  }

  static std::string line_of(const std::string& text, std::size_t most) {
    std::string line = traces::plain_text(text);
    const auto repeated =
        std::ranges::unique(line, [](char a, char b) { return a == ' ' && b == ' '; });
    line.erase(repeated.begin(), repeated.end());
    line.erase(line.find_last_not_of(' ') + 1);
    line.erase(0, line.find_first_not_of(' '));
    return traces::shortened(line, most);
  }

  void add(std::vector<NamedValue>& values, const std::string& name,
           const std::string& value) const {
    if (values.size() < kRowValues) {
      values.emplace_back(line_of(redactor_.redacted_piece(name), kRowValue_bytes),
                          line_of(redactor_.redacted_piece(value), kRowValue_bytes));
    }
  }

  // Breadth first, so that the limit leaves out the deepest members.
  void add_json(std::vector<NamedValue>& values, const faults::Json& whole) const {
    std::vector<std::pair<std::string, const faults::Json*>> queue{{"", &whole}};
    for (std::size_t next = 0; next < queue.size() && values.size() < kRowValues; ++next) {
      const auto [name, json] = queue[next];
      if (json->is_structured()) {
        for (const auto& [key, member] : json->items()) {
          queue.emplace_back(name.empty() ? key : std::string(name).append(".").append(key),
                             &member);
        }
      } else if (!json->is_null()) {
        add(values, name, json->is_string() ? json->get<std::string>() : traces::dumped(*json));
      }
    }
  }

  // Decoding changes a secret that was sent as it is, so they are replaced before and after.
  void add_body(std::vector<NamedValue>& values, const std::string& sent) const {
    const std::string body = redactor_.redacted_piece(sent);
    const faults::Json json = faults::Json::parse(body, nullptr, false);
    if (json.is_structured()) {
      add_json(values, json);
    } else if (is_form(sent)) {
      for (std::size_t at = 0; at < body.size();) {
        const std::size_t end = std::min(body.find('&', at), body.size());
        const std::string_view field = std::string_view(body).substr(at, end - at);
        const std::size_t sign = std::min(field.find('='), field.size());
        add(values, form_decoded(field.substr(0, sign)),
            form_decoded(field.substr(std::min(sign + 1, field.size()))));
        at = end + 1;
      }
    } else if (!body.empty()) {
      add(values, "", body);
    }
  }

  void add_request_values(const calls::Call& call, CallRow& row) const {
    if (row.is_http()) {
      add_body(row.request_values, call.request.body);
      return;
    }
    for (const calls::Parameter& parameter : call.request.parameters) {
      if (call.protocol == calls::Protocol::rpc) {
        add_body(row.request_values, parameter.value.value_or(""));
      } else if (parameter.value) {
        add(row.request_values, "", *parameter.value);
      }
    }
    if (!row.is_sql()) {
      return;
    }
    const auto dialect =
        call.protocol == calls::Protocol::mysql ? calls::Dialect::mysql : calls::Dialect::postgres;
    for (const calls::SqlEffect& effect : calls::sql_effects(call.request, dialect)) {
      for (const auto& [column, value] : effect.row) {
        add(row.request_values,
            (effect.tables.empty() ? "" : *effect.tables.begin()) + "." + column, value);
      }
    }
  }

  void add_answer(const calls::Call& call, const calls::Answer& answer, CallRow& row) const {
    row.answer_message = call.answer_transfer.first_message;
    row.answered_us = call.answer_transfer.sent_us;
    row.returned_us = arrival_of(call.answer_transfer);
    row.answer = line_of(answer_words(call, redactor_), kRowWords_bytes);
    row.row_count = answer.row_count;
    row.has_failed = answer.has_failed;
    row.has_changed_no_row = answer.changed_rows == 0;
    row.is_abandoned = is_abandoned(call);
    row.committed_us = call.committed_us;
    add_body(row.answer_values, answer.body);
    for (const calls::Row& cells : answer.rows) {
      for (const calls::Value& cell : cells) {
        if (cell && call.protocol == calls::Protocol::rpc) {
          add_body(row.answer_values, *cell);
        } else if (cell) {
          add(row.answer_values, "", *cell);
        }
      }
    }
  }

  const Story& story_;
  const traces::Redactor redactor_;
};

}  // namespace

std::vector<CallRow> call_rows(const Story& story) {
  std::vector<CallRow> rows;
  if (story.calls) {
    const RowMaker maker(story);
    for (const calls::Call& call : *story.calls) {
      rows.push_back(maker.row_of(call));
    }
  }
  return rows;
}

}  // namespace story
