// A flow is the calls that are made for one request, and for the further requests that its client
// sends as soon as it has the answer, such as the steps of a checkout. No delay lets a call
// overtake another of its flow. Calls that serve nobody are a flow if they share a connection.
//
// Limit: it rests on Call::parent, which is a guess.
#pragma once

#include <map>
#include <utility>
#include <vector>

#include "simnet/calls/call.h"

namespace aim {

class Flows {
 public:
  using Id = std::pair<std::size_t, std::uint64_t>;  // its first request, or else its connection

  // Ownership: `calls` outlives it. REQUIRES: they are in the order in which they were sent.
  explicit Flows(const std::vector<calls::Call>& calls);

  Id of(std::size_t call) const;

 private:
  const std::vector<calls::Call>& calls_;
  std::map<std::size_t, std::size_t> first_request_;  // by each later request
};

}  // namespace aim
