// S64: a link between replicas sends its queue at once, keeps it bounded, and reconnects with
// backoff. Raft repeats what a link drops, so no other property would notice.
//
// Oracle: the messages that were offered, and the limits in system/replica/peer.h. Blind: the
// receiver.
#include <deque>

#include "properties/lottery/monitors/monitor.h"
#include "system/replica/codec.h"
#include "system/replica/peer.h"
#include "system/replica/tracepoints.h"

namespace properties {

class PeerLinks final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override {
    using enum replica::LinkStep::Kind;
    const auto* step = point.as<replica::LinkStep>();
    if (step == nullptr) {
      return;
    }
    Link& link = links_.of(context.host)[step->peer];
    require(context, !context.is_late(link.latest), "a link connects and writes when that is due",
            step->peer);
    if (step->kind == offered) {
      on_offer(context, *step->message, link);
    } else if (step->kind == writes) {
      on_write(context, *step, link);
    } else if (step->kind == connects) {
      require(context, link.phase == Link::Phase::down && !context.is_early(link.earliest),
              "a link connects when it is down, with growing pauses", step->peer);
      link.phase = Link::Phase::connecting;
      link.latest.reset();
    } else if (step->kind == connected || step->kind == written) {
      link.phase = Link::Phase::idle;
      link.failures = 0;
      link.latest = link.earliest =
          context.now() + std::chrono::seconds(link.queue.empty() ? 10 : 0);
    } else {
      const int pause_ms =
          step->kind == broken ? 0 : std::min(50 << std::min(link.failures++, 5), 1000);
      link.phase = Link::Phase::down;
      link.queue.clear();
      link.queued_bytes = 0;
      link.earliest = context.now() + std::chrono::milliseconds(pause_ms / 2);
      link.latest = context.now() + std::chrono::milliseconds(pause_ms);
    }
  }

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

  void on_offer(const Context& context, const raft::Message& message, Link& link) {
    const std::size_t bytes = replica::size_of(message);
    std::size_t data_bytes = 0;
    for (const raft::Entry& entry : message.entries) {
      data_bytes += entry.data.size();
    }
    require(context, bytes > data_bytes, "the limits of a link count the entries of a message");
    if (link.queued_bytes < replica::Peer::kQueueLimit_bytes) {
      link.queue.push_back(bytes);
      link.queued_bytes += bytes;
    }
    if (link.phase == Link::Phase::idle) {
      link.latest = link.earliest = std::min(link.earliest, context.now());
    }
  }

  void on_write(const Context& context, const replica::LinkStep& step, Link& link) {
    require(context, link.phase == Link::Phase::idle && !context.is_early(link.earliest),
            "a link writes one frame at a time, and an empty one only to stay open", step.peer);
    std::size_t count = 0;
    std::size_t bytes = 0;
    for (; !link.queue.empty() &&
           (count == 0 || bytes + link.queue.front() <= replica::Peer::kFrame_bytes);
         ++count) {
      bytes += link.queue.front();
      link.queue.pop_front();
    }
    require(context, step.count == count, "a frame has the queued messages that fit into it",
            step.peer);
    link.queued_bytes -= bytes;
    link.phase = Link::Phase::writing;
    link.latest = context.now() + std::chrono::seconds(10);  // the write ends or times out
  }

  PerProcess<std::map<std::string, Link>> links_;
};

template Checker make_property<PeerLinks>(const SharedEvidence&);

}  // namespace properties
