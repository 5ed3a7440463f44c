#include "properties/monitors/monitors.h"

#include "properties/monitors/archiving.h"
#include "properties/monitors/bootstrap.h"
#include "properties/monitors/call_slots.h"
#include "properties/monitors/group_commit.h"
#include "properties/monitors/leader_calls.h"
#include "properties/monitors/leader_clock.h"
#include "properties/monitors/ledger_callers.h"
#include "properties/monitors/ledger_reads.h"
#include "properties/monitors/ledger_retries.h"
#include "properties/monitors/log_files.h"
#include "properties/monitors/log_writes.h"
#include "properties/monitors/login_cache.h"
#include "properties/monitors/payment_steps.h"
#include "properties/monitors/peer_links.h"
#include "properties/monitors/polling.h"
#include "properties/monitors/raft_protocol.h"
#include "properties/monitors/rate_limits.h"
#include "properties/monitors/replica_driver.h"
#include "properties/monitors/site_requests.h"
#include "properties/monitors/snapshot_transfers.h"
#include "properties/monitors/vote_recovery.h"
#include "properties/monitors/worker_retries.h"

namespace properties {

std::vector<std::unique_ptr<Monitor>> all_monitors() {
  std::vector<std::unique_ptr<Monitor>> all;
  all.push_back(std::make_unique<RaftProtocol>());
  all.push_back(std::make_unique<ReplicaDriver>());
  all.push_back(std::make_unique<LogFiles>());
  all.push_back(std::make_unique<PeerLinks>());
  all.push_back(std::make_unique<SnapshotTransfers>());
  all.push_back(std::make_unique<VoteRecovery>());
  all.push_back(std::make_unique<LedgerReads>());
  all.push_back(std::make_unique<GroupCommit>());
  all.push_back(std::make_unique<LeaderCalls>());
  all.push_back(std::make_unique<LedgerCallers>());
  all.push_back(std::make_unique<Archiving>());
  all.push_back(std::make_unique<CallSlots>());
  all.push_back(std::make_unique<SiteRequests>());
  all.push_back(std::make_unique<LeaderClock>());
  all.push_back(std::make_unique<LedgerRetries>());
  all.push_back(std::make_unique<PaymentSteps>());
  all.push_back(std::make_unique<Polling>());
  all.push_back(std::make_unique<RateLimits>());
  all.push_back(std::make_unique<LoginCache>());
  all.push_back(std::make_unique<LogWrites>());
  all.push_back(std::make_unique<Bootstrap>());
  all.push_back(std::make_unique<WorkerRetries>());
  return all;
}

}  // namespace properties
