// The durable log of one member, with its term and vote. Each change is one record (log_file.h),
// which is synced when the call returns. Then a second copy of the head (head.h) goes to a file of
// its own, which is synced when more than entries have changed.
//
// Two files take turns. When the log is cut, the older file is emptied as soon as it holds nothing
// that is still needed, and becomes the newer one.
//
// At start, everything is verified. Each record names the checksum of the one before it, and is
// there twice: one sound copy is enough. When the last record has none, a crash has torn it, and
// nobody relies on it. When an earlier one has none, or one that the second copy of the head knows
// of, that is damage: an error, and the process does not start, because the disk may return the
// right bytes later. (Alagappan et al., "Protocol-Aware Recovery for Consensus-Based Storage", FAST
// 2018, section 3.3.2, say why the two must be told apart.)
//
// A write that was lost leaves no bytes. When a record is missing that a later one or the second
// copy of the head knows of, all entries are dropped: nothing tells how many of them are out of
// date. (If one of them stayed, the next heartbeat could commit it, because a leader relies on what
// this member once confirmed.)
//
// The dropped entries had counted towards a majority. If this member now helped to elect a leader
// without those entries, committed entries would be overwritten. So the log remembers durably that
// the member must not vote until a leader has filled the gap.
//
// When the files are gone, so are the term and the vote. The member may have voted in any term up
// to now, and if it voted again for another candidate, one term would have two leaders. So it is
// distrusted until all others have told what it can have promised (founders.h). It still stores
// entries, but counts in no majority (raft::Restored): in a term lower than the lost one it would
// confirm entries to a leader that its own vote helped to replace.
//
// Errors everywhere: store::Error; the caller must then stop the process.
// Limits: files that were all taken back to the same earlier state (a restored backup, an fsync
// that lied before a power loss) look sound, unless the state machine is ahead of them. After a
// power loss, so does a log that lacks its last record, if that had entries only.
#pragma once

#include <array>
#include <optional>
#include <vector>

#include "system/raft/core.h"
#include "system/replica/history.h"
#include "system/store/saved_text.h"

namespace replica {

// What is found on a disk.
struct StoredLog {
  Head head;                         // the latest known
  bool has_head = false;             // false: the log is new, or its files are gone
  bool whole = false;                // no entry from head.mark to head.last_index is missing
  std::vector<raft::Entry> entries;  // after head.mark; not all when !whole
  // Those before, as far as the disk still has them: up to head.mark without a gap.
  std::vector<raft::Entry> past;
};

// Reads a log and changes nothing in it, but creates files that are missing. Errors: store::Error,
// SQLITE_IOERR_DATA when it is damaged.
StoredLog read_log(const env::DatabaseFile& file);
// The same for its head alone, which does not read the history.
Head read_head(const env::DatabaseFile& file);

class Log {
 public:
  // `file`: the files' names begin with this path. `initial`: the configuration that holds until
  // the log contains one.
  Log(const env::DatabaseFile& file, raft::Configuration initial);

  // What a state machine lacks that has applied entries up to `applied`, though the log begins
  // later: from the history. Empty when it lacks nothing, or when the history is not whole. Call
  // this before recover().
  std::vector<raft::Entry> missed_by(raft::Index applied) const;
  // Whether the log begins later than that.
  bool begins_after(raft::Index applied) const;

  // Reads and verifies everything, repairs what it can, and returns the state to start from.
  // `applied`: the index that the state machine has applied, which may be ahead of a log that was
  // dropped. Call this once, before anything else.
  raft::Restored recover(raft::Index applied);

  // Stores term and vote, if given, and `entries`, which replace all entries from their first index
  // on.
  // REQUIRES: the first one's index is at most one past the last entry.
  void save(const std::optional<raft::HardState>& hard_state,
            const std::vector<raft::Entry>& entries);

  // A snapshot becomes the state in three steps, each durable by itself:
  //   begin_install(mark), StateMachine::restore, finish_install().
  // A crash before the second leaves the old state: recover() finds a state machine that
  // is behind the mark and forgets the install. A crash after it leaves a state machine at the
  // mark, and recover() does what finish_install would have done.
  void begin_install(const raft::SnapshotMark& mark,
                     const std::optional<raft::HardState>& hard_state);
  // Empties the log, which then continues after the mark.
  void finish_install();

  // From now on, what the log drops when it is cut stays on the disk (history.h).
  void keep_history();
  // Drops the entries up to `mark`. REQUIRES: the log holds the entry at `mark`.
  void compact(const raft::SnapshotMark& mark);

  // Ends the distrust, because a leader has filled the gap.
  void trust();
  // The disk has lost everything, and the log with it. Durable.
  void distrust_for_ever();

  // All that it has and has dropped. These bytes stay until it is cut or recovered.
  std::vector<store::FilePart> files() const;

  // For whoever looks after a log that no member uses (log_care.cc), instead of recover():
  // It as it is, without `past`.
  StoredLog read();
  // The first entry from which on the history and the log have all.
  raft::Index first_kept();
  // For the simulation, which tests that such a log opens (properties/lottery/universe/folder_mishaps.h).
  // Moves all records to the history, and writes one with the entries that the log needs into `to`,
  // as the release 9597489 did. That file can take the place of both of the log's own. Returns the
  // second copy of its head.
  std::string write_as_first_release(const env::DatabaseFile& to);

  const Head& head() const { return head_; }
  // Whether recover() has found one.
  bool existed() const { return existed_; }

 private:
  friend StoredLog read_log(const env::DatabaseFile& file);
  friend Head read_head(const env::DatabaseFile& file);
  explicit Log(const env::DatabaseFile& file) : Log(file, {}) {}

  std::vector<raft::Entry> read_past(const Head& head);
  void make_durable(const Head& found);
  void lose_vote();
  void recover_head(const StoredLog& stored, raft::Index applied);
  void recover_install(raft::Index applied);
  void recover_state(raft::Index applied);
  void restart_at(const raft::SnapshotMark& mark);
  // Stores head_ and `entries`, which follow the entry `kept`.
  void commit(raft::Index kept, const std::vector<raft::Entry>& entries);
  // Stores head_ alone, and its second copy.
  void commit_head();
  // The same for a log without entries; nothing on the disk belongs to it any more.
  void commit_anew();
  void distrust(raft::Index up_to);
  LogFile& newer() { return files_[newer_]; }
  LogFile& older() { return files_[1 - newer_]; }

  const env::DatabaseFile path_;
  std::array<LogFile, 2> files_;
  std::size_t newer_ = 0;         // the file that grows
  std::optional<History> history_;
  store::SavedText second_copy_;  // of head_
  const raft::Configuration initial_;
  Head head_;
  bool existed_ = false;
  std::uint64_t last_checksum_ = 0;  // of the last record
};

}  // namespace replica
