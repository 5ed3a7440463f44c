#include "simnet/calls/parents.h"

#include <algorithm>

namespace calls {
namespace {

constexpr std::int64_t kForgotten_us = 60'000'000;
constexpr std::size_t kCandidatesLimit = 1024;  // of one host; the oldest go first

bool has_happened(std::int64_t at_us, std::int64_t now_us) {
  return at_us != kNever && at_us <= now_us;
}

}  // namespace

void Parents::add(std::size_t index, std::size_t earlier_in_transaction) {
  Call& call = calls_[index];
  now_us_ = call.request_transfer.sent_us;
  std::vector<Candidate>& candidates = served_by_[call.caller];
  std::erase_if(candidates, [this](const Candidate& it) { return is_over(it); });
  const std::size_t known =
      earlier_in_transaction == kNone ? kNone : calls_[earlier_in_transaction].parent;
  if (Candidate* const parent = choose(candidates, known)) {
    call.parent = parent->call;
    parent->latest_child = index;
  }
  if (call.request.awaits_answer && call.request_transfer.arrived_us != kNever) {
    std::vector<Candidate>& served = served_by_[call.callee];
    if (served.size() == kCandidatesLimit) {
      std::erase_if(served, [this](const Candidate& it) { return is_over(it); });
    }
    if (served.size() == kCandidatesLimit) {
      served.erase(served.begin());
    }
    served.push_back({index});
  }
}

// Whether it waits for no answer, and when something last happened for it.
std::pair<bool, std::int64_t> Parents::rank_of(const Candidate& candidate) const {
  if (candidate.latest_child == kNone) {
    return {true, calls_[candidate.call].request_transfer.arrived_us};
  }
  const Call& child = calls_[candidate.latest_child];
  if (has_happened(child.answer_transfer.arrived_us, now_us_)) {
    return {true, child.answer_transfer.arrived_us};
  }
  return {!child.request.awaits_answer, child.request_transfer.sent_us};
}

// An answer at this very moment may follow the call.
bool Parents::is_over(const Candidate& candidate) const {
  return has_happened(calls_[candidate.call].answer_transfer.sent_us, now_us_ - 1) ||
         rank_of(candidate).second + kForgotten_us < now_us_;
}

Parents::Candidate* Parents::choose(std::vector<Candidate>& candidates, std::size_t known) const {
  Candidate* best = nullptr;
  for (Candidate& candidate : candidates) {
    if (known == candidate.call) {
      return &candidate;
    }
    if (has_happened(calls_[candidate.call].request_transfer.arrived_us, now_us_) &&
        (best == nullptr || rank_of(candidate) > rank_of(*best))) {
      best = &candidate;
    }
  }
  return best;
}

void find_parents(std::vector<Call>& calls) {
  Parents parents(calls);
  std::map<std::uint64_t, std::size_t> latest;  // call of each transaction
  for (std::size_t i = 0; i < calls.size(); ++i) {
    const std::uint64_t transaction = calls[i].transaction;
    std::size_t& earlier = latest.try_emplace(transaction, kNone).first->second;
    parents.add(i, transaction == 0 ? kNone : std::exchange(earlier, i));
  }
}

}  // namespace calls
