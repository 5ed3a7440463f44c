// What holds for the calls of any bytes.
#pragma once

#include <algorithm>

#include "tests/simnet/calls/conversation.h"

namespace calls_test {

inline bool is_within_limits(const calls::Row& row) {
  return row.size() <= calls::kValuesLimit && std::ranges::all_of(row, [](const calls::Value& it) {
           return !it || it->size() <= calls::kValueLimit_bytes;
         });
}

inline bool is_within_limits(const calls::Call& call) {
  const calls::Request& request = call.request;
  calls::Row values;
  for (const calls::Parameter& parameter : request.parameters) {
    values.push_back(parameter.value);
  }
  const calls::Answer answer = call.answer.value_or(calls::Answer());
  return is_within_limits(values) && request.reads.size() <= calls::kValuesLimit &&
         request.writes.size() <= calls::kValuesLimit &&
         std::max(request.body.size(), answer.body.size()) <= calls::kBodyLimit_bytes &&
         answer.rows.size() <= std::min<std::uint64_t>(calls::kRowsLimit, answer.row_count) &&
         std::ranges::all_of(answer.rows,
                             [](const calls::Row& it) { return is_within_limits(it); });
}

inline bool is_sent_by(Side side, const calls::Transfer& it, const Conversation& conversation) {
  return it.first_message <= it.last_message && it.last_message < conversation.size() &&
         conversation[it.first_message].side == side && conversation[it.last_message].side == side;
}

// The first rule that its calls break, or null.
inline const char* broken_rule(const Conversation& conversation) {
  const std::vector<calls::Call> all = decode(conversation);
  for (const calls::Call& call : all) {
    if (!is_within_limits(call)) {
      return "a call stays within the limits of call.h";
    }
    if (!is_sent_by(Side::caller, call.request_transfer, conversation)) {
      return "a request is in messages of the caller";
    }
    if (call.answer && !is_sent_by(Side::callee, call.answer_transfer, conversation)) {
      return "an answer is in messages of the callee";
    }
    if (call.answer && call.answer_transfer.last_message < call.request_transfer.first_message) {
      return "an answer ends after its request has begun";
    }
    if (call.committed_us != calls::kNever &&
        (!call.answer || call.committed_us < call.answer_transfer.sent_us)) {
      return "a call is answered before it is committed";
    }
    request_words(call, {});  // for the sanitizers, as the one below
    if (call.answer) {
      answer_words(call, {});
    }
  }
  return nullptr;
}

}  // namespace calls_test
