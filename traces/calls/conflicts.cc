#include "traces/calls/conflicts.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

namespace calls {
namespace {

constexpr std::int64_t kOneRequest_us = 5'000'000;  // from a read to the write that depends on it

bool is_database_read(const Call& call) {
  return call.is_to_database() && call.request.only_reads() && call.answer &&
         !call.answer->has_failed;
}

bool is_committed(const Call& call) {
  return call.committed_us != kNever && !call.answer->has_failed;
}

// The reader's next call, other than `taken`, that changes something that it has read.
std::size_t write_after(std::span<const Call> calls, std::size_t index, std::size_t taken) {
  const Call& read = calls[index];
  const auto was_read = [&](const std::string& name) { return read.request.reads.contains(name); };
  for (std::size_t i = index + 1; i < calls.size(); ++i) {
    const Call& call = calls[i];
    if (call.request_transfer.sent_us >= read.request_transfer.sent_us + kOneRequest_us) {
      break;
    }
    if (i != taken && call.caller == read.caller && call.callee == read.callee &&
        call.request_transfer.sent_us >= read.answer_transfer.sent_us &&
        std::ranges::any_of(call.request.writes, was_read)) {
      return i;
    }
  }
  return kNone;
}

std::optional<LostUpdate> lost_update_of(std::span<const Call> calls, std::size_t first_read,
                                         std::size_t second_read) {
  const std::int64_t second_read_us = calls[second_read].request_transfer.sent_us;
  if (second_read_us > calls[first_read].request_transfer.sent_us + kOneRequest_us) {
    return std::nullopt;
  }
  const std::size_t first = write_after(calls, first_read, kNone);
  const std::size_t second = write_after(calls, second_read, first);
  if (first == kNone || second == kNone || !is_committed(calls[first]) ||
      !is_committed(calls[second]) || calls[first].committed_us <= second_read_us) {
    return std::nullopt;
  }
  return LostUpdate{first_read, second_read, first, second};
}

}  // namespace

std::optional<LostUpdate> find_lost_update(std::span<const Call> calls, std::int64_t until_us) {
  using Read = std::tuple<std::uint32_t, std::string_view, Row, std::vector<Row>>;
  std::map<Read, std::size_t> latest;
  for (std::size_t i = 0; i < calls.size() && calls[i].request_transfer.sent_us <= until_us; ++i) {
    const Call& call = calls[i];
    if (!is_database_read(call)) {
      continue;
    }
    Row values;
    for (const Parameter& parameter : call.request.parameters) {
      values.push_back(parameter.value);
    }
    const auto [known, is_first] =
        latest.try_emplace({call.callee, call.request.operation, values, call.answer->rows}, i);
    const std::size_t other = std::exchange(known->second, i);
    // One transaction that reads twice does not race with itself.
    if (!is_first && calls[other].transaction != call.transaction) {
      if (const std::optional<LostUpdate> found = lost_update_of(calls, other, i)) {
        return found;
      }
    }
  }
  return std::nullopt;
}

}  // namespace calls
