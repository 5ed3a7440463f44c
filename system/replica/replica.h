// One member of a replicated service: drives raft::Core over an Env. The log, the term and the vote
// are in files of their own (log.h); peers talk over frames (transport.h); committed entries go to
// a StateMachine.
//
// Any error of the disk ends the process (env::Env::fail_stop) before anything that depended on it
// is sent or served. A log that has lost a write is dropped (replay.h). The replica then neither
// votes nor campaigns until a leader has sent the lost entries again
// (raft::Restored::distrusted_up_to).
//
// Guarantees:
// - A proposal that is `committed` is durable on a majority, and stays.
// - `wait_linearizable` works on leaders, followers and learners.
// - One task handles everything that arrived while the disk was busy, so those messages and
//   proposals share one transaction of the log and, on the followers, one append.
//
// Limits:
// - A disk that was reset as a whole to an earlier state may look sound (log.h), unless the service
//   knows it (`is_copy`). Such a member must come back under another id, because it may have voted.
// - An empty disk of a member that was added later looks like that of a new member, too.
// - After a power loss, a last record with entries alone looks like one that the crash has torn if
//   both of its copies are damaged, or if the disk has confirmed it and lost it.
// - A copy of a folder from before the bootstrap counts as a lost disk.
// - A checkpoint takes as much room on the leader's disk as the state. If there is not enough, the
//   leader tries again every 10 seconds, and goes on otherwise; but an entry that finds the disk
//   full at that moment ends the process.
// - When the disk does not return the log as it was written, the process does not start. Nothing
//   deletes the files automatically.
// - While a member installs a checkpoint it does nothing else: for books of a gigabyte that takes
//   minutes on a slow disk.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "system/env/async.h"
#include "system/raft/core.h"
#include "system/replica/state_machine.h"

namespace replica {

struct Member {
  raft::NodeId id = raft::kNobody;
  env::Endpoint endpoint;  // of its replica port
  bool learner = false;
  bool joins_later = false;  // not in the first configuration; change() makes it a member
};

struct ReplicaOptions {
  raft::NodeId id = raft::kNobody;
  // All that can be members; all nodes know the same list.
  std::vector<Member> members;
  std::string log_name = "log";
  env::Duration tick = std::chrono::milliseconds(100);
  std::uint32_t election_ticks = 10;
  std::uint32_t heartbeat_ticks = 4;
  // An append message carries entries up to this size, and at least one entry. The limit is small,
  // so that a heartbeat queued behind appends is in time even on a slow link.
  std::size_t append_bytes_max = 64 * 1024;
  std::size_t appends_in_flight_max = 16;  // unacknowledged, per follower
  // `keep_entries` applied entries stay in the log, so that a follower that lags a little needs no
  // snapshot. The log is cut when `compact_every` more have gathered.
  std::uint64_t keep_entries = 1024;
  std::uint64_t compact_every = 1024;
  bool keep_history = false;  // what is cut stays in files beside the log (history.h), for audits
  bool is_copy = false;       // its files may not be those that it wrote last (founders.h)
  // The last entry on which somebody outside has acted; null: he does not answer. A service does
  // not go on from copies that end before it. May be empty.
  std::function<env::awaitable<std::optional<raft::Index>>()> witness = {};
  // Asked before the service begins, and again until it agrees. May be empty.
  std::function<env::awaitable<bool>()> may_bootstrap = {};
};

enum class ProposeResult : std::uint8_t {
  committed,   // and applied here
  not_leader,  // it is not committed and never will be
  unknown,     // another leader decides; it may be committed, now or later
};

class Replica {
 public:
  // Opens the disk, recovers and listens on the own member's port. Errors: store::Error.
  // Ownership: `env` and `machine` outlive it; it lives as long as the process, since its
  // coroutines are never asked to end.
  static std::shared_ptr<Replica> start(env::Env& env, StateMachine& machine,
                                        ReplicaOptions options);

  // Appends `payload`. Completes when it has been applied here, or when this replica cannot decide
  // its outcome any more.
  // Errors: std::length_error for more than kPayloadLimit_bytes (codec.h). The state machine keeps
  // the application's reply under Outcome::index.
  struct Outcome {
    ProposeResult result = ProposeResult::not_leader;
    std::uint64_t index = 0;
  };
  env::awaitable<Outcome> propose(std::string payload);

  // Completes when this replica's state is at least as new as every write that was acknowledged
  // anywhere before the call (thesis 6.4). False when no leader confirmed this in time.
  env::awaitable<bool> wait_linearizable(env::Duration timeout);
  // Completes when `index` has been applied here; false when it was not in time.
  env::awaitable<bool> wait_applied(std::uint64_t index, env::Duration timeout);

  bool leads() const;           // this replica leads and knows that a quorum follows
  raft::NodeId leader() const;  // as far as known
  std::uint64_t applied() const;
  const raft::Core& core() const;

  // For backups: the log is not cut while the result lives, so the bytes of its files stay.
  std::shared_ptr<void> hold_log();
  std::vector<store::FilePart> log_files() const;  // errors: store::Error

  bool transfer_leadership(raft::NodeId to);
  // Adds or removes one member. REQUIRES: its endpoint is in `options.members` of every replica.
  env::awaitable<Outcome> change(raft::Configuration next);

 private:
  class Impl;
  explicit Replica(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;

 public:
  ~Replica();
};

}  // namespace replica
