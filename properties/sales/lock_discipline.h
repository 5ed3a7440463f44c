// S14: per resource there is at most one live holder, a lease ends only by release or by the clock,
// tokens grow, and a write is accepted only with the token of the live holder. The property judges
// the ledger's own replies, on log time.
//
// Oracle: the ledger's own replies, on log time. Blind: what the holders do outside the ledger.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "properties/evidence/property.h"

namespace properties {

class LockDiscipline final : public Property {
 public:
  void begin_from(const Reference& reference) override;
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  struct Lease {
    std::string owner;
    std::int64_t token = 0;
    std::int64_t ttl_us = 0;
    std::int64_t expires_at_us = 0;  // 0: released
    std::int64_t generation = 0;     // of the last plan accepted
    std::int64_t written_under = 0;  // its token
  };

  void judge(simnet::Time at, const lottery::AcquireLock& command, const std::string& body);
  void judge(simnet::Time at, const lottery::RenewLock& command, const std::string& body);
  void judge(simnet::Time at, const lottery::ReleaseLock& command, const std::string& body);
  void judge(simnet::Time at, const lottery::PutPlan& command, const std::string& body);
  void judge(simnet::Time at, const Folded& folded,
             const std::vector<lottery::CommandReply>& replies);
  bool live(const Lease& lease) const { return now_us_ < lease.expires_at_us; }

  std::int64_t now_us_ = 0;  // log time
  std::map<std::string, Lease> leases_;
};

}  // namespace properties
