// Checks the reduction of a search against the orders with at most one preemption, which are all
// run. A final state that only these reach shows that some steps conflict although their footprints
// do not say so, as through the memory of a server.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "properties/engine/observed/record.h"

namespace orders {

class ReductionCheck {
 public:
  // `state`: a number of FinalStates.
  void add(const Record& record, std::size_t state);
  std::size_t runs() const { return runs_.size(); }

  // Whether a run has ended in another state than these.
  bool has_state_beyond(const std::set<std::size_t>& reached) const;
  // The operations that should conflict with all others from now on, beyond those that `already`
  // do. Empty: there are none left.
  std::set<std::string> suspects(const std::set<std::size_t>& reached,
                                 const std::set<std::string>& already) const;

 private:
  struct Run {
    std::vector<std::size_t> before;  // the turns before its preemption; empty: it has none
    std::string last_before;          // operations of the request that is preempted
    std::string first_after;
    std::set<std::string> operations;
    std::size_t state = 0;
  };

  std::vector<Run> runs_;
};

}  // namespace orders
