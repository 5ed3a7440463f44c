// The calls of a story as plain text without secrets. They can go through a pipe, be printed, and
// be compared with those of another run.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "properties/engine/trace/blind_spot.h"
#include "simnet/calls/call.h"
#include "traces/story/story.h"

namespace story {

// A name, which may be empty, and a value.
using NamedValue = std::pair<std::string, std::string>;

struct CallRow {
  enum class Access : std::uint8_t { other, read, write };

  HostIndex caller = 0;
  HostIndex callee = 0;
  calls::Protocol protocol = calls::Protocol::unknown;
  Access access = Access::other;
  std::uint64_t connection = 0;
  std::uint64_t transaction = 0;
  std::size_t parent = kNobody;           // as calls::Call::parent
  std::size_t request_message = kNobody;  // in Story::messages
  std::size_t answer_message = kNobody;
  // The times as the programs have seen them, so with the effects of faults.
  Time_us sent_us = kNever;
  Time_us arrived_us = kNever;
  Time_us answered_us = kNever;
  Time_us returned_us = kNever;
  std::string operation;  // calls::site_operation()
  std::string request;    // in words, without the body of HTTP
  std::string answer;
  // For HTTP: the fields of the body, if it is JSON or a form, or else its beginning. Otherwise
  // parameters and cells. The columns that a statement compares with a value are named
  // TABLE.COLUMN.
  std::vector<NamedValue> request_values;
  std::vector<NamedValue> answer_values;
  std::vector<std::string> data;  // the tables, keys or paths that it reads or writes
  std::uint64_t row_count = 0;
  bool awaits_answer = true;
  bool has_failed = false;
  bool has_changed_no_row = false;  // as the database has said
  bool is_abandoned = false;  // the caller has closed the connection on the answer, without a fault
  Time_us committed_us = kNever;  // as in calls::Call

  bool is_http() const { return protocol == calls::Protocol::http; }
  bool is_sql() const {
    return protocol == calls::Protocol::postgres || protocol == calls::Protocol::mysql;
  }
  bool is_to_database() const { return is_sql() || protocol == calls::Protocol::redis; }
  bool is_script() const {
    return protocol == calls::Protocol::redis &&
           (operation.starts_with("EVAL") || operation.starts_with("FCALL"));
  }
  // A write that has succeeded, in a transaction that the database has never confirmed.
  bool is_uncommitted() const {
    return is_sql() && access == Access::write && answered_us != kNever && !has_failed &&
           committed_us == kNever;
  }
  // The caller has not heard an answer that it has waited for.
  bool is_unanswered() const { return awaits_answer && returned_us == kNever; }
};

// One for each of Story::calls, in their order.
std::vector<CallRow> call_rows(const Story& story);

}  // namespace story
