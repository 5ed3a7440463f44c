// The calls that touch data for no request: those of jobs, and of work after an answer.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "traces/calls/footprints.h"
#include "traces/search/orders/groups.h"

namespace orders {

class Background {
 public:
  // Ownership: `calls` outlives it, and may grow.
  explicit Background(const std::vector<calls::Call>& calls) : calls_(calls) {}

  // Before the first request, a call only shows that its operation is routine.
  void add(std::size_t call, bool have_requests_begun);
  // Later calls are made for the final checks, and do not count.
  void end() { has_ended_ = true; }

  // The calls that have changed data, and conflict with one of the `requests` or with a call on
  // another connection. A heartbeat meets only itself, so the latter does not hold for routine.
  std::vector<std::size_t> contested_writes(const std::vector<SeenRequest>& requests,
                                            calls::Footprints& footprints) const;

 private:
  const std::vector<calls::Call>& calls_;
  std::set<std::string> routine_;  // operations
  std::vector<std::size_t> during_requests_;
  bool has_ended_ = false;
};

}  // namespace orders
