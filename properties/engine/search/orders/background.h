// The calls that touch data for no request: those of jobs, and of work after an answer.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "properties/engine/search/orders/groups.h"
#include "simnet/calls/footprints.h"

namespace orders {

// Whether it takes from a queue of Redis, and blocks while that is empty.
bool awaits_work(const calls::Call& call);

class Background {
 public:
  // Ownership: `calls` outlives it, and may grow.
  explicit Background(const std::vector<calls::Call>& calls) : calls_(calls) {}

  // Before the first request, a call only shows that its operation is routine.
  void add(std::size_t call, bool have_requests_begun);
  // Later calls are made for the final checks, and do not count.
  void end() { has_ended_ = true; }

  // The writes that conflict with one of the `requests`, even if they have found nothing to change,
  // and those that have changed data and conflict with a call on another connection. A heartbeat
  // meets only itself, so the latter does not hold for routine.
  std::vector<std::size_t> contested_writes(const std::vector<SeenRequest>& requests,
                                            calls::Footprints& footprints) const;
  // The call with which the machine has begun the work that this one is part of.
  std::size_t first_call_of_job(std::size_t call) const { return first_calls_.at(call); }

 private:
  struct Machine {
    std::size_t latest = calls::kNone;  // call
    std::size_t first = calls::kNone;   // of its present job
    std::set<std::string> in_job;       // operations
    std::set<std::string> beginnings;   // the operations with which its jobs have begun
  };

  bool begins_job(const calls::Call& call, const Machine& machine) const;

  const std::vector<calls::Call>& calls_;
  std::set<std::string> routine_;  // operations
  std::vector<std::size_t> during_requests_;
  std::map<std::uint32_t, Machine> machines_;
  std::map<std::size_t, std::size_t> first_calls_;
  bool has_ended_ = false;
};

}  // namespace orders
