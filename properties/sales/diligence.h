// L14: until a fault strikes, the workers and the auditor do each piece of work soon, and once.
//
// The ledger hands out again whatever is not done, and the bank's settlement file tells what nobody
// has recorded. So the other properties are content with a worker that drops half of its work.
//
// Oracle: the purchases, payouts, jobs, draws and notifications of the reference, and the bank's
// journal. Blind: requests for jobs that are not there; all that follows an overload of an edge.
#pragma once

#include <cstdint>
#include <set>
#include <string>

#include "properties/evidence/before_faults.h"

namespace properties {

class Diligence final : public BeforeFaults {
 private:
  void judge(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void on_command(simnet::Time at, const lottery::Command& command, const lottery::Reply& reply);
  void watch_calls(simnet::Time at, const Folded& folded, const ReferenceLedger& state);
  void watch_jobs(simnet::Time at, const ReferenceJobs& jobs);
  void watch_draws(simnet::Time at, const Evidence& evidence);
  void watch_journals(simnet::Time at, const ReferenceLedger& state);

  std::set<std::string> sent_;    // keys of bank calls
  std::size_t payouts_ = 0;       // that are known here
  simnet::Time calls_wanted_at_;  // when there last was a reason for one
  JobPlace last_job_;
  std::set<JobPlace> open_jobs_;
  std::int64_t settled_ = 0;       // rows of the bank's journal
  std::int64_t announced_ = 0;     // notifications
  std::int64_t acknowledged_ = 0;  // of them
};

}  // namespace properties
