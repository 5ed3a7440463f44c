// S70: services send the ledger well-formed calls for work that is due, and follow its leader.
//
// Oracle: the answers that each client has had, and those that any replica has given about work.
// Blind: where a client's reads go after its first; needless work of a kind that has been due
// before.
#pragma once

#include "properties/monitors/monitor.h"
#include "system/lottery/ledger/tracepoints.h"
#include "system/lottery/protocol/protocol.h"

namespace properties {

class LedgerCallers final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override;

 private:
  struct Client {
    const void* address = nullptr;
    lottery::LedgerMembers members;  // voters first
    std::string near;
    std::size_t leader = 0;       // as far as it can know
    std::int64_t calls = 0;       // with commands, under way
    bool may_avoid_some = false;  // replicas, because of how they have answered
  };

  Client& client_at(const Context& context, const void* address);
  void on_read(const Context& context, const lottery::ClientAsks& asks, Client& client);
  void on_commands(const Context& context, const lottery::Proposals& commands, Client& client);
  void on_heard(const Context& context, const lottery::ClientHeard& heard, Client& client);

  PerProcess<std::vector<Client>> clients_;
  // What any replica has called due so far, with the earliest end of a bank call.
  lottery::DueView ever_due_;
  std::int64_t first_not_after_us_ = INT64_MAX;
};

}  // namespace properties
