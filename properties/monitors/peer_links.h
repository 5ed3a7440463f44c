// S64: a link between replicas sends its queue at once, keeps it bounded, and reconnects with
// backoff. Raft repeats what a link drops, so no other property would notice.
//
// Oracle: the messages that were offered, and the limits in system/replica/peer.h. Blind: the
// receiver.
#pragma once

#include <deque>
#include "properties/monitors/monitor.h"
#include "system/replica/tracepoints.h"

namespace properties {

class PeerLinks final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override;

 private:
  struct Link {
    enum class Phase : std::uint8_t { down, connecting, idle, writing };
    Phase phase = Phase::down;
    std::deque<std::size_t> queue;  // sizes of messages
    std::size_t queued_bytes = 0;
    int failures = 0;  // to connect, in a row
    // Of its next connect or write.
    simnet::Duration earliest = simnet::Duration::min();
    std::optional<simnet::Duration> latest;
  };

  void on_offer(const Context& context, const raft::Message& message, Link& link);
  void on_write(const Context& context, const replica::LinkStep& step, Link& link);

  PerProcess<std::map<std::string, Link>> links_;
};

}  // namespace properties
