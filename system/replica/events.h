// The events that a replica emits. The property S20 judges by them. Each is emitted after the
// change that it reports is durable.
#pragma once

#include <boost/describe.hpp>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "system/rpc/event.h"

namespace replica {

// The replica opened its disk and found this on it. LogAppended follows with all entries of the
// log, unless the log is empty.
struct Opened {
  static constexpr std::string_view kEventName = "raft.opened";
  std::uint64_t node = 0;
  std::uint64_t term = 0;
  std::uint64_t vote = 0;
  std::uint64_t first_index = 0;  // of the log; the snapshot ends before it
  std::uint64_t last_index = 0;
  std::uint64_t applied_index = 0;
  std::uint64_t distrusted_up_to = 0;
};
BOOST_DESCRIBE_STRUCT(Opened, (),
                      (node, term, vote, first_index, last_index, applied_index, distrusted_up_to))

// Term and vote are durable.
struct HardStateSaved {
  static constexpr std::string_view kEventName = "raft.hard_state";
  std::uint64_t node = 0;
  std::uint64_t term = 0;
  std::uint64_t vote = 0;
};
BOOST_DESCRIBE_STRUCT(HardStateSaved, (), (node, term, vote))

// Entries from `first_index` on were replaced by these, durably. `hashes`: XXH3-64 of kind
// and data of each.
struct LogAppended {
  static constexpr std::string_view kEventName = "raft.appended";
  std::uint64_t node = 0;
  std::uint64_t first_index = 0;
  std::vector<std::uint64_t> terms;
  std::vector<std::uint64_t> hashes;
  // The data of those that change the members, by index. It is not encoded.
  std::map<std::uint64_t, std::string> configurations = {};
};
BOOST_DESCRIBE_STRUCT(LogAppended, (), (node, first_index, terms, hashes))

// The node leads `term` from now on.
struct Elected {
  static constexpr std::string_view kEventName = "raft.elected";
  std::uint64_t node = 0;
  std::uint64_t term = 0;
  std::uint64_t last_index = 0;
};
BOOST_DESCRIBE_STRUCT(Elected, (), (node, term, last_index))

// The node knows that everything up to `index` is committed.
struct CommitAdvanced {
  static constexpr std::string_view kEventName = "raft.commit";
  std::uint64_t node = 0;
  std::uint64_t term = 0;
  std::uint64_t index = 0;
};
BOOST_DESCRIBE_STRUCT(CommitAdvanced, (), (node, term, index))

// A snapshot replaced the state. The log is empty and continues after `index`.
struct SnapshotInstalled {
  static constexpr std::string_view kEventName = "raft.snapshot";
  std::uint64_t node = 0;
  std::uint64_t index = 0;
  std::uint64_t term = 0;
};
BOOST_DESCRIBE_STRUCT(SnapshotInstalled, (), (node, index, term))

// The node is new. Before it takes part, it has to hear from these voters whether the service is
// new as well (founders.h).
struct WaitsForFounders {
  static constexpr std::string_view kEventName = "raft.waits_for_founders";
  std::uint64_t node = 0;
  std::vector<std::uint64_t> missing;
};
BOOST_DESCRIBE_STRUCT(WaitsForFounders, (), (node, missing))

// The node's disk is empty, though the service has begun long ago. The node gets a copy of the log,
// but it may have voted before, so it does not vote until all others have answered (founders.h).
struct DiskWasLost {
  static constexpr std::string_view kEventName = "raft.disk_was_lost";
  std::uint64_t node = 0;
};
BOOST_DESCRIBE_STRUCT(DiskWasLost, (), (node))

// The state that `from` has sent does not match its own checksums.
struct SnapshotRefused {
  static constexpr std::string_view kEventName = "raft.snapshot_refused";
  std::uint64_t node = 0;
  std::uint64_t from = 0;
};
BOOST_DESCRIBE_STRUCT(SnapshotRefused, (), (node, from))

// A node has started with a copy of a disk, and asks the others before it votes.
struct DiskIsACopy {
  static constexpr std::string_view kEventName = "raft.disk_is_a_copy";
  std::uint64_t node = 0;
};
BOOST_DESCRIBE_STRUCT(DiskIsACopy, (), (node))

// Most disks are copies, and the witness has not confirmed that they are new enough.
struct CopiesInDoubt {
  static constexpr std::string_view kEventName = "raft.copies_in_doubt";
  std::uint64_t node = 0;
  std::uint64_t last_index = 0;  // of the best log
  std::uint64_t witnessed = 0;   // 0: the witness does not answer
};
BOOST_DESCRIBE_STRUCT(CopiesInDoubt, (), (node, last_index, witnessed))

// A node whose disk was lost votes again, in terms after `term`.
struct VoteRegained {
  static constexpr std::string_view kEventName = "raft.vote_regained";
  std::uint64_t node = 0;
  std::uint64_t term = 0;
};
BOOST_DESCRIBE_STRUCT(VoteRegained, (), (node, term))

// The node may vote: its log holds again all that it has lost.
struct LogTrusted {
  static constexpr std::string_view kEventName = "raft.trusted";
  std::uint64_t node = 0;
};
BOOST_DESCRIBE_STRUCT(LogTrusted, (), (node))

using rpc::describe_event;
using rpc::encode_event;
// Shows the hashes as text, because many JSON readers cannot hold 64-bit numbers.
std::string describe_event(const LogAppended& event);

}  // namespace replica
