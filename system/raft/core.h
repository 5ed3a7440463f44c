// Raft as a pure state machine: messages and ticks go in, a Ready comes out. The core does no
// I/O and uses no clock, thread or coroutine. The same calls always give the same results.
//
// The driver's loop:
//   1. step() / tick() / propose() / ... any number of times;
//   2. while has_ready(): take ready() and, in this order,
//      a. install `snapshot_to_install` as the state, then make `hard_state` and `entries`
//         durable (they replace all entries of the durable log from the first one's index on),
//      b. only then send `messages`, in order per receiver; messages may be lost,
//      c. hand `committed` to the state machine in order, and serve `reads` whose
//         index has been applied,
//      d. call advance().
// If step (a) fails, the driver must end the process: it may neither send nor serve anything.
//
// The driver may call step(), tick() and propose() between ready() and advance(), while it writes.
// Their results are part of the next Ready.
//
// If the driver keeps this order, the core keeps S20 raft-safety: election safety, log matching,
// leader completeness and state machine safety (paper figure 3), and terms and votes that never go
// back. A linearizable read sees everything that any client had been told before the read was
// asked. The cluster makes progress as long as a majority of the voters is up, connected and
// allowed to vote.
//
// Limits:
// - The core keeps all entries after the last compaction in memory, and copies entries into
//   messages.
// - There is no joint consensus (paper 6). A voter cannot become a learner: remove it, then add it
//   again.
// - There are no lease reads: every read costs a round of heartbeats, which all waiting reads
//   share.
// - The core checks that messages are well formed but otherwise trusts them. It does not tolerate
//   Byzantine nodes.
// - Nobody tells a removed server that it was removed. It sends pre-votes in vain until somebody
//   stops it.
// - After a leader has removed itself, the others wait for an election time-out.
// - Two damaged logs at the same time may have lost all copies of a committed entry, and no node
//   can tell that alone. An election then needs a majority of undamaged nodes, so the cluster may
//   have to wait.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "system/raft/message.h"
#include "system/raft/types.h"

namespace raft {

struct Options {
  NodeId id = kNobody;
  // In ticks. Each election time-out is drawn from [election_ticks, 2 * election_ticks) (paper
  // section 9.3).
  std::uint32_t election_ticks = 10;
  std::uint32_t heartbeat_ticks = 1;
  std::size_t append_bytes_max = 256 * 1024;  // of entry data per append message
  std::size_t inflight_max = 64;              // unacknowledged appends per follower
  // Returns a uniformly distributed number. This is the core's only source of randomness.
  std::function<std::uint64_t()> random;
};

// What the driver read from the disk at start.
struct Restored {
  HardState hard_state;
  SnapshotMark snapshot;   // index 0: none; then `configuration` is the initial one
  std::vector<Entry> log;  // ascends without a gap from snapshot.index + 1
  // The last entry whose effect is durable in the state machine; at least snapshot.index. If the
  // log ends before it, the log has lost applied entries, and is distrusted up to `applied`.
  Index applied = 0;
  // The disk may have lost acknowledged entries up to this index; 0: it lost nothing. The node
  // neither votes nor campaigns until its log matches a leader's up to here.
  // UINT64_MAX: the disk lost the vote and perhaps the term: see regain_vote(). Its
  // `hard_state` is then a guess, with at least the term of the last log entry. Such a node
  // receives the log but counts in no majority, because it may be following an old leader after
  // having voted for a newer one.
  Index distrusted_up_to = 0;
};

enum class Role : std::uint8_t { follower, pre_candidate, candidate, leader };

struct ReadPoint {
  std::uint64_t id = 0;  // as given to read_index()
  Index index = 0;       // serve the read once this entry is applied; meaningless when failed
  bool failed = false;   // there is no leader, or it lost its leadership: ask again
};

struct Ready {
  std::optional<HardState> hard_state;
  std::vector<Entry> entries;
  // The driver received the state together with the snapshot message. Installing it empties the
  // durable log; `entries` follow it. When a snapshot message does not lead to this member, the
  // node did not need the snapshot. A state that is newer than the snapshot stays.
  std::optional<SnapshotMark> snapshot_to_install;
  std::vector<Message> messages;
  std::vector<Entry> committed;  // ascending; each entry comes out once
  std::vector<ReadPoint> reads;
  // Followers that need a snapshot. The driver sends each of them the state database with a
  // message of kind snapshot, then calls report_snapshot().
  std::vector<NodeId> snapshots_to_send;
};

// How far a follower's log has got, as its leader knows it. For tests, checkers and operators.
struct Progress {
  Index match = 0;
  Index next = 1;
  bool snapshotting = false;
  bool recently_active = false;
  bool learner = false;
  bool counts = true;  // false: it lost its vote, and counts in no majority
  bool operator==(const Progress&) const = default;
};

class Core {
 public:
  // Errors: std::invalid_argument when the options or the restored parts contradict each other.
  Core(Options options, Restored restored);
  ~Core();
  Core(Core&&) noexcept;
  Core& operator=(Core&&) noexcept;

  // The driver calls this once per unit of time.
  void tick();
  // Handles a message that arrived. Ignores messages for other receivers and malformed ones.
  // Accepts leaders and candidates that are not in this node's configuration, because theirs may
  // be newer (thesis section 4.1).
  void step(Message message);
  // Appends a command to the leader's log. Null: this node is not the leader, or it is
  // transferring its leadership. The entry is committed when it comes out of Ready::committed
  // with this index and term. If another term comes out at this index, the entry was lost.
  struct Proposed {
    Index index = 0;
    Term term = 0;
  };
  std::optional<Proposed> propose(std::string data);
  // Proposes a new configuration, which may add one server, remove one, or promote one learner to
  // voter. Null also while the last change is not committed, or before the leader has committed an
  // entry of its own term (Ongaro, raft-dev 2015). A leader may remove itself: it leads until the
  // change is committed and then steps down.
  std::optional<Proposed> change(const Configuration& next);
  // Asks for the index from which on a read is linearizable (thesis section 6.4). The answer is in
  // Ready::reads under `id`. Followers and learners forward the question to the leader.
  void read_index(std::uint64_t id);
  // Transfers leadership to the voter `to` once its log has caught up; gives up after
  // Options::election_ticks. False: this node is not the leader, is already transferring, or `to`
  // is not another voter.
  bool transfer_leadership(NodeId to);
  // For a node that lost its vote. All others have told it their terms and the ends of their logs:
  // `term` and `end` are the greatest. So it cannot have voted in a later term, and any log that is
  // as up to date as `end` has all committed entries. It counts again in later terms, votes for
  // such logs, and is like all others once its own log has what it lost.
  struct LogEnd {
    Term term = 0;
    Index index = 0;
    auto operator<=>(const LogEnd&) const = default;
  };
  void regain_vote(Term term, LogEnd end);
  // Starts an election at once, even if a leader is alive. For operators and tests.
  void campaign();

  // The driver reports whether the snapshot for `to` arrived. Until then, or until `to`
  // acknowledges the snapshot, the leader sends `to` nothing but heartbeats.
  void report_snapshot(NodeId to, bool arrived);
  // Removes entries up to `index` from memory; snapshot() then describes the removed prefix.
  // REQUIRES: the state machine's database durably covers them, and index <= applied().
  void compact(Index index);

  bool has_ready() const;
  Ready ready();   // REQUIRES: has_ready(), and advance() was called for the last Ready
  void advance();  // the driver has done everything that the last Ready asked for

  NodeId id() const;
  Role role() const;
  Term term() const;
  NodeId vote() const;
  NodeId leader() const;  // of this term, or kNobody if unknown
  Index commit() const;
  Index applied() const;      // the last committed entry of a Ready that was advanced
  Index first_index() const;  // of the entries in memory
  Index last_index() const;
  std::optional<Term> term_at(Index index) const;
  const Configuration& configuration() const;  // the latest in the log
  bool configuration_committed() const;        // whether that one is committed
  const Configuration& committed_configuration() const;  // the latest committed one
  // The prefix that is no longer in memory.
  const SnapshotMark& snapshot() const;
  // The mark of a snapshot taken at applied(): what a snapshot message carries.
  SnapshotMark mark_at_applied() const;
  // This node leads, has heard from a majority within the last Options::election_ticks, and has
  // committed an entry of its term.
  bool leads_with_quorum() const;
  bool may_vote() const;  // see Restored::distrusted_up_to
  // Ticks since a node that follows heard from its leader. No meaning for other nodes.
  std::uint32_t silent_ticks() const;
  std::map<NodeId, Progress> progress() const;

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace raft
