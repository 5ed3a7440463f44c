// S14: per resource there is at most one live holder, a lease ends only by release or by the clock,
// tokens grow, and a write is accepted only with the token of the live holder. The property judges
// the ledger's own replies, on log time.
//
// Oracle: the ledger's own replies, on log time. Blind: what the holders do outside the ledger.
#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "properties/lottery/evidence/property.h"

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

void LockDiscipline::judge(simnet::Time at, const lottery::AcquireLock& command,
                           const std::string& body) {
  Lease& lease = leases_[command.resource];
  const auto granted = rpc::try_decode<lottery::LockView>(body).value_or(lottery::LockView());
  expect(!live(lease) || lease.owner == command.owner, at,
         "lock {} was granted to {} while {} holds it until {} us", command.resource, command.owner,
         lease.owner, lease.expires_at_us);
  expect(granted.token > lease.token, at, "lock {} was granted with token {} after token {}",
         command.resource, granted.token, lease.token);
  lease.owner = command.owner;
  lease.token = granted.token;
  lease.ttl_us = command.ttl_us;
  lease.expires_at_us = now_us_ + command.ttl_us;
}

void LockDiscipline::judge(simnet::Time at, const lottery::RenewLock& command, const std::string&) {
  Lease& lease = leases_[command.resource];
  expect(live(lease) && lease.owner == command.owner && lease.token == command.token, at, [&] {
    return command.owner + " renewed lock " + command.resource + " under token " +
           std::to_string(command.token) + ", but the last lease was " + lease.owner +
           "'s under token " + std::to_string(lease.token) + (live(lease) ? "" : " and had ended");
  });
  lease.expires_at_us = now_us_ + lease.ttl_us;
}

void LockDiscipline::judge(simnet::Time at, const lottery::ReleaseLock& command,
                           const std::string&) {
  Lease& lease = leases_[command.resource];
  expect(lease.owner == command.owner && lease.token == command.token, at,
         "{} released lock {} that {} holds under token {}", command.owner, command.resource,
         lease.owner, lease.token);
  lease.expires_at_us = 0;
}

void LockDiscipline::judge(simnet::Time at, const lottery::PutPlan& command, const std::string&) {
  Lease& lease = leases_[command.resource];
  expect(live(lease) && lease.token == command.token, at, [&] {
    return "a plan for " + command.resource + " was accepted under token " +
           std::to_string(command.token) + " while token " + std::to_string(lease.token) +
           (live(lease) ? " holds the lock" : " was the last to hold it");
  });
  const bool repeated =
      command.generation == lease.generation && command.token == lease.written_under;
  expect(command.generation > lease.generation || repeated, at,
         "plan {} for {} was accepted after plan {}", command.generation, command.resource,
         lease.generation);
  lease.generation = std::max(lease.generation, command.generation);
  lease.written_under = command.token;
}

void LockDiscipline::judge(simnet::Time at, const Folded& folded,
                           const std::vector<lottery::CommandReply>& replies) {
  const auto& commands = folded.entry.commands;
  const std::int64_t now_us = folded.entry.now_us;
  now_us_ = now_us < 0 ? -now_us : std::max(now_us, now_us_ + 1);
  const std::size_t count = std::min(commands.size(), replies.size());
  for (std::size_t i = 0; i < count; ++i) {
    if (replies[i].status != 200) {
      continue;
    }
    std::visit(
        [&](const auto& command) {
          if constexpr (requires { judge(at, command, replies[i].body); }) {
            judge(at, command, replies[i].body);
          }
        },
        commands[i]);
  }
}

void LockDiscipline::begin_from(const Reference& reference) {
  now_us_ = reference.state().now_us();
  for (const auto& [resource, lease] : reference.state().locks().leases()) {
    leases_[resource] = {lease.owner, lease.token, lease.ttl_us, lease.ends_us};
  }
  for (const auto& [resource, plan] : reference.state().locks().plans()) {
    leases_[resource].generation = plan.generation;
    leases_[resource].written_under = plan.token;
  }
}

void LockDiscipline::on_event(simnet::Time at, const env::EventRef& event,
                              const Evidence& evidence) {
  if (evidence.reference.rewound()) {
    leases_.clear();
    now_us_ = 0;
  }
  for (const Folded& folded : evidence.reference.folded()) {
    judge(at, folded, replies_told(folded, event));
  }
}

template Checker make_property<LockDiscipline>(const SharedEvidence&);

}  // namespace properties
