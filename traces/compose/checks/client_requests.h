// What has become of the requests of the clients, as far as a verdict depends on it: whether a
// client has ended because a request failed, whether a server has left one without a response, and
// what a check may ask.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <vector>

#include "properties/rows/provided_tables.h"
#include "traces/compose/checks/deliveries.h"

namespace compose {

// What a client has met since one of its starts.
struct ClientExperience {
  // Its latest request or connection attempt has got no response, or a status that says "again".
  bool has_last_request_failed = false;
  bool has_got_a_response = false;
  // A request was declined as a correct shop may do it, for example with 409 "sold out". Empty:
  // none.
  std::string declined = {};
  bool has_got_an_error = false;  // any other status from 400 on
};

class ClientRequests {
 public:
  // Make it before the clients start. Ownership: the references outlive it, and it lives as long as
  // the world runs.
  ClientRequests(simnet::World& world, const std::vector<calls::Call>& calls,
                 const std::optional<Deliveries>& deliveries,
                 const std::set<simnet::HostId>& clients);
  ClientRequests(const ClientRequests&) = delete;
  ClientRequests& operator=(const ClientRequests&) = delete;
  ~ClientRequests() = default;

  ClientExperience experience_of(simnet::HostId client, simnet::Time since) const;
  // The times from which read requests and write requests count.
  struct Since {
    simnet::Time reads;
    simnet::Time writes;
  };
  // The first HTTP request since then whose server still works on it or on a later try, and has
  // responded to no such request meanwhile. Null: there is none.
  const calls::Call* unanswered(simnet::HostId client, Since since) const;
  // Whether its latest request is open at its own end only, as after a power loss of the server.
  bool waits_for_nobody(simnet::HostId client) const;
  // Each HTTP request, without the copies that faults have made. A response counts only if it has
  // reached the client.
  rows::ProvidedTable table() const;

 private:
  bool has_failed_at(std::size_t call) const;
  bool is_being_served(const calls::Call& call) const;

  simnet::World& world_;
  const std::vector<calls::Call>& calls_;
  const std::optional<Deliveries>& deliveries_;
  const std::set<simnet::HostId>& clients_;
  // The latest attempt of each client, unless something was sent to that client afterwards.
  std::map<simnet::HostId, std::int64_t> connected_us_;
};

}  // namespace compose
