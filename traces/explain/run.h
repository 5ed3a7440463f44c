// A run with its calls sorted into requests.
#pragma once

#include <vector>

#include "traces/explain/ids.h"

namespace run_diff {

// A group is a request from outside with all calls that were made for it, or a transaction or a
// single call of a background job. The bytes do not say for which request a call was made. So among
// those that its host was serving, this prefers one that is not waiting for another answer, then
// one with the same ids, then one with the same connection, and then the one that has had input
// last. A write that comes right after the answer belongs to the request too.
class Run {
 public:
  // Ownership: both outlive it.
  Run(const story::Story& told, const Calls& rows);

  // The index of the first call of its group.
  std::size_t group_of(std::size_t call) const { return groups_[call]; }
  // Whether the group begins with a request, for which its other calls were made.
  bool is_request(std::size_t group) const { return is_request_[group]; }
  bool is_of_final_check(std::size_t call) const {
    return story.hosts[calls[group_of(call)].caller].is_final_check;
  }
  // Whether the two calls ask the same of one order or customer, as a retry or a copy does.
  bool is_retry(std::size_t a, std::size_t b) const {
    return calls[a].request == calls[b].request && !ids.in_request(a).empty() &&
           calls[a].request_values == calls[b].request_values;
  }
  // Whether nearly all requests make such a call, as a look at the session, or nearly all that
  // write.
  bool is_routine(std::size_t call) const { return routines_.contains(calls[call].operation); }
  const std::string& service(story::HostIndex host) const { return services_[host]; }
  // When the call has its effect, or else when it was sent.
  story::Time_us time_of(std::size_t call) const;

  const story::Story& story;
  const Calls& calls;
  const IdIndex ids;

 private:
  void find_groups();
  void find_routines();

  std::vector<std::string> services_;  // by host
  std::vector<std::size_t> groups_;
  std::vector<bool> is_request_;
  std::set<std::string> routines_;  // operations
};

// Whether the calls go to one machine, and name a common table or key. A script may touch any key.
bool may_share_data(const story::CallRow& a, const story::CallRow& b);

// For a write. True also if the database does not say.
bool has_changed_rows(const story::CallRow& call);

}  // namespace run_diff
