// Sends the whole state to another member over a connection of its own: first the size and XXH3-64
// of the state, then chunks that name their offset. The receiver answers the first with the number
// of bytes that it has already, and the last when it has installed the state (arrival.h).
//
// Decisions:
// - A checkpoint is written a little at a time (store/gradual_copy.h), so the leader goes on. The
//   log keeps what follows a checkpoint until a minute after its last use, and longer for a large
//   one. A transfer that broke off is retried within 10 seconds. A checkpoint that was sent whole
//   twice, and not installed, may be damaged; the leader writes another one.
// - A snapshot is installed in three durable steps: the mark into the log's head, the state, the
//   log's reset. The state machine's own transaction is the moment at which the snapshot takes
//   effect: its applied index tells at the next start whether a crash came before or after it. The
//   mark is written first, because the state holds neither its term nor its configuration.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "system/env/env.h"
#include "system/probe/threshold.h"
#include "system/replica/codec.h"
#include "system/store/plain_file.h"

namespace replica {

inline const probe::Threshold<std::size_t> kChunk_bytes{
    "replica.chunk_bytes", 256 * 1024, {5000, 30'000}};

// The whole state at one entry, in files that stay as they are while they are sent, one behind the
// other.
struct Checkpoint {
  std::vector<store::FilePart> parts;
  raft::SnapshotMark mark;
  std::uint64_t total_bytes = 0;
  std::uint64_t hash = 0;

  // Up to `count` bytes; none only at the end, or where a file is shorter than its part.
  std::string read(std::uint64_t offset, std::size_t count) const;
};

struct Sent {
  std::uint64_t there_bytes = 0;  // what the receiver had of it already
  bool whole = false;             // everything was sent
  bool arrived = false;           // the receiver has installed the state or no longer needs it
};
// How long a receiver may take to make the state durable: not much longer than it needs, because
// one that lost its power never answers. When its disk is slower, it still installs the state, and
// its Raft messages tell the leader.
env::Duration time_to_install(const Checkpoint& checkpoint);

// `message` names the mark. Errors: store::Error.
env::awaitable<Sent> send_snapshot(env::Env& env, env::Endpoint to, raft::Message message,
                                   std::shared_ptr<const Checkpoint> checkpoint);

}  // namespace replica
