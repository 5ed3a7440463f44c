#include "properties/engine/trace/trace.h"

#include <algorithm>

#include "properties/engine/trace/repeats.h"
#include "system/text/text.h"

namespace traces {

std::string to_string(const MadeBy& made_by) {
  return made_by.version + (made_by.commit.empty() ? "" : " (" + made_by.commit + ")");
}

std::string_view to_string(Outcome outcome) {
  constexpr const char* kWords[] = {"holds", "safety_violated", "liveness_violated", "aborted",
                                    "interrupted", "unsupported"};
  static_assert(std::size(kWords) == std::size(kOutcomes));
  return kWords[static_cast<std::size_t>(outcome)];
}

bool same(const Checkpoint& a, const Checkpoint& b) {
  return a.events == b.events && a.at == b.at && a.value == b.value;
}

bool Trace::operator==(const Trace& other) const {
  return made_by == other.made_by && note == other.note && scenario == other.scenario &&
         seed == other.seed && plan == other.plan && workload == other.workload &&
         tape == other.tape && std::ranges::equal(checkpoints, other.checkpoints, same) &&
         verdict == other.verdict;
}

std::string hex(std::uint64_t number) { return fmt::format("{:016x}", number); }

std::int64_t microseconds(simnet::Time time) {
  return std::chrono::duration_cast<std::chrono::microseconds>(time.time_since_epoch()).count();
}

bool same_failure(const Verdict& a, const Verdict& b) {
  if (!a.signature.empty() && !b.signature.empty()) {
    return a.outcome == b.outcome && a.property == b.property &&
           words_without_repeats(a.signature) == words_without_repeats(b.signature);
  }
  const bool has_property = a.outcome != Outcome::aborted && a.outcome != Outcome::unsupported;
  if (!has_property && a.signature.empty() != b.signature.empty()) {
    // The one with a signature may have remarks after the same message.
    const auto& [longer, shorter] = a.signature.empty() ? std::tie(b, a) : std::tie(a, b);
    return a.outcome == b.outcome && longer.message.starts_with(shorter.message);
  }
  return a.outcome == b.outcome &&
         (has_property ? a.property == b.property : a.message == b.message);
}

std::vector<Checkpoint> with_end(std::vector<Checkpoint> checkpoints, const Checkpoint& end,
                                 bool whole) {
  if (!whole) {
    std::erase_if(checkpoints, [&](const Checkpoint& each) { return each.at >= end.at; });
  } else if (checkpoints.empty() || checkpoints.back().events < end.events) {
    checkpoints.push_back(end);
  }
  return checkpoints;
}

}  // namespace traces
