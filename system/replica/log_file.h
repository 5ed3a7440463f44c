// One of the two files that hold the records of the log.
//
// A record is its size and the XXH3-64 of its body, and the body: the checksum of the record before
// it, the head, and the entries that it adds. It is written twice, and both copies are synced
// together: the second one begins at the next multiple of 4096 bytes, so that no damaged sector
// has both. The next record follows the second copy. What comes after the last sound copy is the
// rest of a write that a crash has torn.
//
// A file of the history (history.h) has one copy of each record, and ends before the first one that
// is damaged.
//
// Errors everywhere: store::Error.
//
// These files are `log-1` and `log-2`. `log-head` has a second copy of the head (term, vote, and
// what the log holds).
//
// Decisions:
// - Checksums form a chain, and a lost write drops the whole log. It leaves the old record, which
//   is valid by itself but does not match the next record or the head. Nobody can tell which of the
//   two is out of date. If an outdated record were kept, the next heartbeat would commit it,
//   because the leader relies on what the member confirmed before. The log is short
//   (`compact_every`), and a leader sends it again.
// - The log is two plain files, not a database. A database writes a dozen pages and syncs four
//   times for each change. Entries are only ever added, and read once, at start.
// - Both copies of a record are in one file. A second file would need a second sync, and syncs are
//   what an entry costs.
// - The head has a copy in a file of its own, because the vote has none on any other node. The copy
//   is written when the record is on the disk, so it never knows of a record that a crash has torn.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "system/replica/head.h"
#include "system/store/plain_file.h"

namespace replica {

struct Record {
  std::uint64_t checksum = 0;
  std::uint64_t previous = 0;  // the checksum of the record before it
  Head head;
  raft::Index kept = 0;  // the log is cut behind this entry before `entries` are added
  std::vector<raft::Entry> entries;
};

enum class Copies : std::uint8_t { one = 1, two = 2 };

class LogFile {
 public:
  explicit LogFile(const env::DatabaseFile& file, Copies copies = Copies::two)
      : file_(file), copies_(copies) {}

  // The sequence of the first record; 0 when there is no sound one.
  std::uint64_t first_sequence() const;
  // Calls `take` once for each record of which a copy is sound, in their order. New records go
  // behind the last of them.
  void read(const std::function<void(Record)>& take);
  // Whether something else than a record follows the last one that was read. Zeros do not count:
  // that is what a write leaves that was lost.
  bool has_rest() const;
  // Whether a copy was damaged that comes before another sound one.
  bool is_damaged() const { return is_damaged_; }

  std::uint64_t size() const { return end_; }

  // Adds a record; durable when the call returns. Returns its checksum. `head`: encoded.
  std::uint64_t append(std::uint64_t previous, std::string_view head, raft::Index kept,
                       const std::vector<raft::Entry>& entries);
  // What lies behind the last sound record.
  std::uint64_t rest_bytes() const { return file_.size() - std::min(end_, file_.size()); }
  // Of the last record that was read or copied; 0 when there is none.
  std::uint64_t last_sequence() const { return last_sequence_; }
  // How long the records are together, each counted once.
  std::uint64_t record_bytes() const { return record_bytes_; }
  // The next four are certain to outlast a power loss only after a sync().
  void cut_rest();
  void write_last_again();  // the last record, and its second copy if that is missing
  void write_again_from(std::uint64_t sequence);  // the sound copies of these records
  void clear();
  void sync() { file_.sync(); }
  // Adds the records of `other` that came later than all in this file. REQUIRES: read().
  void add_from(const LogFile& other);

  // The greatest index of an entry that a record here has added.
  raft::Index greatest_index() const { return greatest_index_; }

 private:
  void forget();  // what was read

  store::PlainFile file_;
  const Copies copies_;
  bool is_damaged_ = false;
  std::uint64_t end_ = 0;   // where the next record goes
  std::uint64_t last_ = 0;  // where the last one begins
  bool has_second_ = false;  // the last one
  raft::Index greatest_index_ = 0;
  std::uint64_t record_bytes_ = 0;
  std::uint64_t last_sequence_ = 0;
};

}  // namespace replica
