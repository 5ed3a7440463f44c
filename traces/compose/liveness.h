// The checks that a project's services start, respond, end and recover.
#pragma once

#include "traces/compose/checks/client_requests.h"
#include "traces/compose/replica.h"
#include "traces/compose/start_order.h"
#include "traces/trial/run.h"

namespace compose {

class Liveness {
 public:
  // Ownership: all outlive it.
  Liveness(trial::Run& run, const Project& project, Replicas& replicas, StartOrder& order)
      : run_(run), project_(project), replicas_(replicas), order_(order) {}

  // Each request that is sent from now on must get a response. So must each earlier write, if there
  // was no fault. An earlier read may be a long poll that its client has left.
  void watch_requests(const ClientRequests& requests);
  // A watched request that still has no response, or null.
  const calls::Call* unanswered_request() const;
  void check_responses() const;

  // At the end of a run. `is_blocked`: it was ended early, so clients may still run.
  void check_services(bool is_blocked) const;
  void check_stopped_servers(const std::vector<calls::Call>& calls) const;

 private:
  void check_start_and_end(Replica& replica, bool is_blocked) const;
  void check_health(Replica& replica, bool is_blocked) const;

  trial::Run& run_;
  const Project& project_;
  Replicas& replicas_;
  StartOrder& order_;
  const ClientRequests* requests_ = nullptr;
  ClientRequests::Since watched_since_{};
};

}  // namespace compose
