// Tells by the content of a call which member it is made for. Time alone cannot, if a step frees a
// mutex: both requests then go on at the same moment.
//
// An id is a member's own if no other member has had it in a call or an answer, and if
// - that member has made it up: nothing in the run has had it before; or
// - another member has made the corresponding call, the n-th with that operation, without it.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "simnet/calls/footprints.h"

namespace orders {

class Ownership {
 public:
  // Ownership: both outlive it. `calls` may grow.
  Ownership(const std::vector<calls::Call>& calls, calls::Footprints& footprints)
      : calls_(calls), footprints_(footprints) {}

  // Call it for each call of a member.
  void add(std::size_t call, std::size_t member);
  // The member whose transaction the call goes on with. Otherwise the only one whose own ids it
  // has. Null: nothing tells.
  std::optional<std::size_t> owner_of(std::size_t call);

 private:
  struct MembersCall {
    std::size_t member = 0;
    std::size_t number = 0;  // among its calls with this operation, from 1
  };
  struct Id {
    bool is_made_up = false;
    std::set<std::size_t> members = {};
    std::vector<std::size_t> calls = {};  // of those
  };

  void learn_of_calls_before(std::size_t end);
  void note_ids(const std::vector<std::string>& ids, std::size_t call, bool are_sent);
  bool has_counterpart(std::size_t call) const;

  const std::vector<calls::Call>& calls_;
  calls::Footprints& footprints_;
  std::map<std::size_t, MembersCall> of_members_;                     // by call
  std::map<std::string, std::map<std::size_t, std::size_t>> counts_;  // by operation and member
  std::map<std::uint64_t, std::size_t> transactions_;                 // the member, by connection
  std::map<std::string, Id> ids_;
  std::size_t next_call_ = 0;
  std::vector<std::size_t> unanswered_;
};

}  // namespace orders
