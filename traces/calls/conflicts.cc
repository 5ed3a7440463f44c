#include "traces/calls/conflicts.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

namespace calls {
namespace {

constexpr std::int64_t kOneRequest_us = 5'000'000;  // from a read to the write that depends on it

// Within MULTI, Redis answers a read only with the status QUEUED.
bool is_database_read(const Call& call) {
  return call.is_to_database() && call.request.only_reads() && call.answer &&
         !call.answer->has_failed &&
         (call.protocol != Protocol::redis || call.answer->status != "QUEUED");
}

bool is_committed(const Call& call) {
  return call.committed_us != kNever && !call.answer->has_failed;
}

// Who changes what, so that a read need not look at all later calls.
class Writes {
 public:
  explicit Writes(std::span<const Call> calls) : calls_(calls) {
    for (std::size_t i = 0; i < calls.size(); ++i) {
      for (const std::string& name : calls[i].request.writes) {
        by_name_[{calls[i].caller, calls[i].callee, name}].push_back(i);
      }
    }
  }

  // The reader's first call after the answer, other than `taken`, that changes what it has read.
  std::size_t after(const Call& read, std::size_t taken) const {
    const auto sent_us = [this](std::size_t i) { return calls_[i].request_transfer.sent_us; };
    std::size_t first = kNone;
    for (const std::string& name : read.request.reads) {
      const auto found = by_name_.find({read.caller, read.callee, name});
      if (found == by_name_.end()) {
        continue;
      }
      const std::vector<std::size_t>& writes = found->second;
      auto write = std::ranges::lower_bound(writes, read.answer_transfer.sent_us, {}, sent_us);
      if (write != writes.end() && *write == taken) {
        ++write;
      }
      if (write != writes.end() &&
          sent_us(*write) < read.request_transfer.sent_us + kOneRequest_us) {
        first = std::min(first, *write);
      }
    }
    return first;
  }

 private:
  std::span<const Call> calls_;
  // By caller, callee, and table or key.
  std::map<std::tuple<std::uint32_t, std::uint32_t, std::string_view>, std::vector<std::size_t>>
      by_name_;
};

std::optional<LostUpdate> lost_update_of(std::span<const Call> calls, const Writes& writes,
                                         std::size_t first_read, std::size_t second_read) {
  const std::int64_t second_read_us = calls[second_read].request_transfer.sent_us;
  if (second_read_us > calls[first_read].request_transfer.sent_us + kOneRequest_us) {
    return std::nullopt;
  }
  const std::size_t first = writes.after(calls[first_read], kNone);
  const std::size_t second = writes.after(calls[second_read], first);
  if (first == kNone || second == kNone || !is_committed(calls[first]) ||
      !is_committed(calls[second]) || calls[first].committed_us <= second_read_us) {
    return std::nullopt;
  }
  return LostUpdate{first_read, second_read, first, second};
}

}  // namespace

std::optional<LostUpdate> find_lost_update(std::span<const Call> calls, std::int64_t until_us) {
  using Read = std::tuple<std::uint32_t, std::string_view, Row, std::vector<Row>>;
  const Writes writes(calls);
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
      if (const std::optional<LostUpdate> found = lost_update_of(calls, writes, other, i)) {
        return found;
      }
    }
  }
  return std::nullopt;
}

}  // namespace calls
