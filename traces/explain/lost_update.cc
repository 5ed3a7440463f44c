#include "traces/explain/lost_update.h"

#include <algorithm>
#include <span>
#include <utility>

namespace run_diff {
namespace {

// Within MULTI, Redis answers a read only with the status QUEUED.
bool is_answered_read(const story::CallRow& call) {
  return call.is_to_database() && call.access == story::CallRow::Access::read &&
         call.answered_us != story::kNever && !call.has_failed && call.answer != "QUEUED";
}

// When the reader's next change of that data is committed. kNever: it makes none.
story::Time_us commit_after(const Run& run, std::size_t read) {
  constexpr story::Time_us kOneJob_us = 5'000'000;
  const story::CallRow& own = run.calls[read];
  const std::size_t group = run.group_of(read);
  const bool has_request = run.is_request(group);
  const story::Time_us until_us =
      std::max(own.sent_us + kOneJob_us, has_request ? run.calls[group].answered_us : 0);
  // A job keeps its connection, unless it makes one for each call.
  const auto later = std::span(run.calls).subspan(read + 1);
  const bool keeps_connection =
      !has_request &&
      std::ranges::find(later, own.connection, &story::CallRow::connection) != later.end();
  for (std::size_t i = read + 1; i < run.calls.size() && run.calls[i].sent_us <= until_us; ++i) {
    const story::CallRow& call = run.calls[i];
    const bool is_of_reader = has_request        ? run.group_of(i) == group
                              : keeps_connection ? call.connection == own.connection
                                                 : call.caller == own.caller;
    if (is_of_reader && call.access == story::CallRow::Access::write &&
        call.sent_us >= own.answered_us && may_share_data(call, own) && !call.has_failed) {
      return call.committed_us;
    }
  }
  return story::kNever;
}

}  // namespace

std::vector<LostUpdate> lost_updates(const Run& run) {
  std::vector<LostUpdate> found;
  std::map<std::string, std::size_t> latest;  // read that a change has followed
  for (std::size_t i = 0; i < run.calls.size(); ++i) {
    const story::CallRow& call = run.calls[i];
    if (!is_answered_read(call) || run.is_of_final_check(i) ||
        commit_after(run, i) == story::kNever) {
      continue;
    }
    const auto [known, is_first] =
        latest.try_emplace(run.service(call.callee) + "\n" + call.request + "\n" + call.answer, i);
    const std::size_t other = std::exchange(known->second, i);
    const bool is_same_reader =
        run.group_of(other) == run.group_of(i) ||
        (!run.is_request(run.group_of(i)) && run.calls[other].connection == call.connection);
    if (!is_first && !is_same_reader && call.sent_us < commit_after(run, other)) {
      found.push_back({other, i});
    }
  }
  return found;
}

}  // namespace run_diff
