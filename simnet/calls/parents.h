// Which call a host was serving when it made another one.
#pragma once

#include <map>
#include <utility>

#include "simnet/calls/call.h"

namespace calls {

// Sets Call::parent. The candidates are the calls that have reached the host and that it has not
// answered. A call of a transaction gets the parent of the transaction's previous call. Otherwise a
// host is taken to react to its latest input: the parent is the candidate that arrived last or
// whose own call was answered last, and one that waits for an answer is chosen only if all do. A
// candidate for which nothing has happened for a minute is left out.
//
// REQUIRES: the calls are in the order in which they were sent.
void find_parents(std::vector<Call>& calls);

// The same, one call at a time.
class Parents {
 public:
  explicit Parents(std::vector<Call>& calls) : calls_(calls) {}

  // `earlier_in_transaction`: the index of the previous call of its transaction, or kNone.
  void add(std::size_t index, std::size_t earlier_in_transaction);

 private:
  struct Candidate {
    std::size_t call = 0;
    std::size_t latest_child = kNone;
  };

  std::pair<bool, std::int64_t> rank_of(const Candidate& candidate) const;
  bool is_over(const Candidate& candidate) const;
  Candidate* choose(std::vector<Candidate>& candidates, std::size_t known) const;

  std::vector<Call>& calls_;
  std::int64_t now_us_ = 0;
  std::map<std::uint32_t, std::vector<Candidate>> served_by_;
};

}  // namespace calls
