// Follows the records of a log in their order and says which entries they leave.
//
// What a start may find on the disk, and what follows, beyond the torn, damaged and lost records
// and files of log.h and the copies of founders.h:
// - the copy of the head is unreadable or old: the head in the last record is used
// - an earlier record is damaged: that is an error only where its entries are still needed
// - a write was lost: the member is distrusted up to the old last index
// - everything is gone: it asks the others whether the service is new. If not, term and vote are
//   lost
// - the state machine is ahead of every index that the log knows: it is distrusted like a copy
// - the state machine is behind the log's beginning: the state was lost. It is built again from
//   `log-past-N`. If these are not whole, the log is dropped too, the member is distrusted up to
//   its last index, and a leader sends everything; a member that is alone does not start
// - the state machine is behind the last committed entry: the log has what it lacks, which is
//   applied again once a leader has committed an entry. The log is never cut behind what the state
//   machine has made durable
// - the installation of a snapshot was begun: it is finished if the state machine has reached the
//   snapshot's index, else forgotten
#pragma once

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <utility>
#include <vector>

#include "system/replica/log_file.h"

namespace replica {

class Replay {
 public:
  void take(Record record) {
    const bool next = record.previous == checksum_ && record.head.sequence == head_.sequence + 1;
    if (head_.sequence != 0 && !next) {
      entries_.clear();  // a record is missing, or out of date
    }
    head_ = std::move(record.head);
    checksum_ = record.checksum;
    while (!entries_.empty() && entries_.back().index > record.kept) {
      entries_.pop_back();
    }
    if (!entries_.empty() && entries_.back().index < record.kept) {
      entries_.clear();  // a snapshot has replaced the log
    }
    std::ranges::move(record.entries, std::back_inserter(entries_));
  }

  const Head& head() const { return head_; }  // of the last record; sequence 0: there is none
  std::uint64_t checksum() const { return checksum_; }
  std::vector<raft::Entry> entries_after(raft::Index mark) {
    const auto first = std::ranges::upper_bound(entries_, mark, {}, &raft::Entry::index);
    entries_.erase(entries_.begin(), first);
    return std::move(entries_);
  }
  // Those that lead up to `mark` without a gap.
  std::vector<raft::Entry> entries_up_to(raft::Index mark) {
    const auto end = std::ranges::upper_bound(entries_, mark, {}, &raft::Entry::index);
    entries_.erase(end, entries_.end());
    const bool leads_there = !entries_.empty() && entries_.back().index == mark;
    return leads_there ? std::move(entries_) : std::vector<raft::Entry>();
  }

 private:
  Head head_;
  std::uint64_t checksum_ = 0;
  std::vector<raft::Entry> entries_;
};

}  // namespace replica
