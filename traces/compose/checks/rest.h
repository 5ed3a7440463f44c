// Tells when a system has come to rest: for `rest` of x-drawproof, no database has committed a
// change and the bank has moved no money, and it has no event left to deliver.
//
// A heartbeat does not count: a write that comes again and again, and that no check can see.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <utility>

#include "properties/rows/commits.h"
#include "traces/compose/checks/bank_records.h"
#include "traces/compose/project/project.h"

namespace compose {

class Rest {
 public:
  using MayMatter = std::function<bool(const rows::Commit&)>;  // to a check

  // Ownership: the references outlive it.
  Rest(simnet::World& world, const Project& project, const BankRecords& records,
       const std::vector<calls::Call>& calls, MayMatter may_matter)
      : world_(world),
        project_(project),
        records_(records),
        calls_(calls),
        may_matter_(std::move(may_matter)) {}

  // Call it when the faults and the clients have ended.
  void begin(simnet::Time quiet_since);
  // Call it before each event.
  void update(const std::vector<rows::Commit>& commits);

  // The time from which it is at rest, unless something happens before.
  simnet::Time comes_at() const { return active_at_ + project_.rest; }
  bool has_come() const { return world_.now() >= comes_at() && !records_.has_undelivered_events(); }
  // Grows with each commit and each movement of money, heartbeats included.
  std::uint64_t changes() const { return commits_ + records_.changes(); }
  // What has last kept it from resting, in words.
  std::string obstacle() const;

 private:
  bool is_heartbeat(const rows::Commit& commit);

  simnet::World& world_;
  const Project& project_;
  const BankRecords& records_;
  const std::vector<calls::Call>& calls_;
  const MayMatter may_matter_;
  bool has_begun_ = false;
  simnet::Time active_at_;
  std::string activity_;
  std::uint64_t commits_ = 0;
  std::uint64_t movements_ = 0;
  std::map<std::string, int> repetitions_;  // by operation
};

}  // namespace compose
