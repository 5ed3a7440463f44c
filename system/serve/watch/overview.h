// What operators need to know of a lottery at one moment, asked from its servers.
#pragma once

#include <boost/describe.hpp>
#include <string>
#include <vector>

#include "system/lottery/protocol/calendar.h"
#include "system/lottery/deployment/sites.h"
#include "system/lottery/protocol/ledger_call.h"

namespace serve {

struct ReplicaStatus {
  static constexpr std::size_t kFirstMembers = 3;
  std::string name;
  std::string standing;     // "leads", "votes", "follows", "not a member" or "no answer"
  std::int64_t behind = 0;  // entries that the furthest replica has and this one lacks
  bool answers = true;      // else `behind` is unknown
};
BOOST_DESCRIBE_STRUCT(ReplicaStatus, (), (name, standing, behind, answers))

struct EdgeStatus {
  std::string name;
  bool answers = false;
  std::int64_t connected = 0;  // users with a WebSocket
  std::int64_t waiting = 0;    // in the waiting room
};
BOOST_DESCRIBE_STRUCT(EdgeStatus, (), (name, answers, connected, waiting))

struct ServiceStatus {
  std::string name;
  std::string role;  // that of a server, or "payment provider"
  bool answers = false;
};
BOOST_DESCRIBE_STRUCT(ServiceStatus, (), (name, role, answers))

struct DiskStatus {
  std::string name;  // of a server
  std::int64_t free_bytes = 0;
  std::int64_t all_bytes = 0;
};
BOOST_DESCRIBE_STRUCT(DiskStatus, (), (name, free_bytes, all_bytes))

struct Overview {
  std::vector<ReplicaStatus> ledger;
  std::vector<EdgeStatus> edges;
  lottery::StateCounts purchases;        // empty: no replica has answered
  std::vector<lottery::DrawView> draws;  // on sale, and the latest ones
  // By look_closer() only.
  std::vector<ServiceStatus> services;
  std::vector<DiskStatus> disks;              // of the replicas
  std::vector<lottery::FiguresView> figures;  // of the furthest replica; empty: unknown
  std::string sales_stopped;                  // by whom, and why
  std::int64_t restored_us = 0;               // as in RulesView
  std::vector<lottery::PaymentHealth> payments = {};  // of each app server that answers
};
BOOST_DESCRIBE_STRUCT(Overview, (),
                      (ledger, edges, purchases, draws, services, disks, figures, sales_stopped,
                       restored_us, payments))

// A server that does not answer within half a second counts as silent. Ownership: what the pointers
// point to outlives the call.
env::awaitable<Overview> look_around(env::Env* env, const std::vector<lottery::Site>* sites,
                                     const lottery::Calendar* calendar);
// Adds the other servers, the payment provider, the disks and the money.
env::awaitable<void> look_closer(env::Env* env, const std::vector<lottery::Site>* sites,
                                 Overview* overview);

}  // namespace serve
