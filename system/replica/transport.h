// Communication between members: one outgoing connection per peer (peer.h), a listener for what the
// others send, and separate connections for snapshots.
//
// A frame that does not decode ends its connection; the sender opens another one.
//
// Decisions:
// - The leader does not write in parallel with its followers (thesis 10.2.1 would allow it):
//   persist comes before send for everybody. It costs the leader's own sync per commit, but there
//   is only one order to reason about.
// - Frames have a checksum of their own; TCP's misses some damage.
// - The queue is small (512 KiB), so that heartbeats are not late behind data on a slow link.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "system/env/env.h"
#include "system/raft/message.h"
#include "system/replica/arrival.h"
#include "system/replica/founders.h"
#include "system/replica/peer.h"
#include "system/replica/snapshot_transfer.h"

namespace replica {

// Receives what other members send.
class Inbox {
 public:
  virtual ~Inbox() = default;
  virtual void receive(std::vector<raft::Message> messages) = 0;
  // `state` is complete and matches what was announced. Returns true when the snapshot is durable
  // here or no longer needed.
  virtual bool receive_snapshot(raft::Message message, const env::DatabaseFile& state) = 0;
  // For a member that does not know whether the service is new.
  virtual Founding founding() const = 0;
};

class Transport {
 public:
  // `arriving`: where snapshots arrive. Ownership: `env` and `inbox` outlive it, and it must live
  // as long as the process.
  Transport(env::Env& env, Inbox& inbox, std::uint16_t port,
            const std::map<raft::NodeId, env::Endpoint>& peers, env::DatabaseFile arriving);

  // Listens and connects. A failed listen ends the process (fail_stop).
  void start();

  // Keeps the order of messages to one receiver. Drops messages to unknown receivers.
  void send(std::vector<raft::Message> messages);

  // Errors: store::Error.
  env::awaitable<Sent> send_snapshot(raft::Message message,
                                     std::shared_ptr<const Checkpoint> checkpoint);
  // No snapshot is needed here any more; what has arrived of one gives its room back.
  void forget_snapshot() { arrival_.clear(); }

 private:
  env::awaitable<void> serve(env::Stream stream);
  // The answer to send back, if any. `turn`: of the snapshot that this connection brings. Errors:
  // rpc::CodecError, store::Error.
  std::string take(const std::string& bytes, Arrival::Turn& turn);

  env::Env& env_;
  Inbox& inbox_;
  const std::uint16_t port_;
  const std::map<raft::NodeId, env::Endpoint> endpoints_;
  std::map<raft::NodeId, std::unique_ptr<Peer>> peers_;
  Arrival arrival_;
};

}  // namespace replica
