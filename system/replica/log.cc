#include "system/replica/log.h"

#include <algorithm>
#include <utility>

#include "system/probe/invariant.h"
#include "system/probe/probe.h"
#include "system/replica/codec.h"
#include "system/replica/replay.h"
#include "system/replica/tracepoints.h"

namespace replica {
namespace {

env::DatabaseFile with_suffix(const env::DatabaseFile& file, const char* suffix) {
  return {file.path + suffix, file.vfs};
}

std::optional<Head> head_in(const std::optional<std::string>& text) {
  return text ? rpc::try_read(decode_head, *text) : std::nullopt;
}

}  // namespace

StoredLog read_log(const env::DatabaseFile& file) {
  Log log(file);
  StoredLog stored = log.read();
  stored.past = log.read_past(stored.head);
  return stored;
}

Head read_head(const env::DatabaseFile& file) { return Log(file).read().head; }

Log::Log(const env::DatabaseFile& file, raft::Configuration initial)
    : path_(file),
      files_{LogFile(with_suffix(file, "-1")), LogFile(with_suffix(file, "-2"))},
      second_copy_(with_suffix(file, "-head")),
      initial_(std::move(initial)) {}

// The second copy may be missing, or one change old. That matters where all is at stake.
bool Log::begins_after(raft::Index applied) const {
  const std::optional<Head> head = head_in(second_copy_.text());
  const raft::Index mark = head && applied != 0 ? head->mark.index : read_head(path_).mark.index;
  return mark > applied;
}

std::vector<raft::Entry> Log::missed_by(raft::Index applied) const {
  if (!begins_after(applied)) {
    return {};
  }
  std::vector<raft::Entry> past = read_log(path_).past;
  const auto first = std::ranges::upper_bound(past, applied, {}, &raft::Entry::index);
  past.erase(past.begin(), first);
  return past.empty() || past.front().index != applied + 1 ? std::vector<raft::Entry>() : past;
}

std::vector<store::FilePart> Log::files() const {
  std::vector<store::FilePart> parts{{with_suffix(path_, "-1"), files_[0].size()},
                                     {with_suffix(path_, "-2"), files_[1].size()}};
  for (const env::DatabaseFile& file : History(path_).files(head_.sequence)) {
    parts.push_back({file, store::PlainFile(file).size()});
  }
  return parts;
}

void Log::keep_history() { history_.emplace(path_); }

StoredLog Log::read() {
  const std::uint64_t first = files_[0].first_sequence();
  const std::uint64_t second = files_[1].first_sequence();
  newer_ = second > first ? 1 : 0;
  Replay replay;
  const auto take = [&](Record record) { replay.take(std::move(record)); };
  older().read(take);
  newer().read(take);
  last_checksum_ = replay.checksum();

  const std::optional<Head> other = head_in(second_copy_.text());
  const std::uint64_t last = replay.head().sequence;
  StoredLog stored;
  stored.has_head = other || last != 0;
  if (other && other->sequence > last) {
    stored.head = *other;  // a record is missing
  } else {
    stored.head = replay.head();
    stored.entries = replay.entries_after(stored.head.mark.index);
  }
  stored.whole = stored.entries.size() == stored.head.last_index - stored.head.mark.index;
  // A crash tears the last record. The release 9597489 wrote it once, so only the second copy of
  // the head tells whether the record was ever whole: it belongs to the record before.
  const bool once = !replay.head().written_twice || last == 0;
  const bool torn =
      other && (other->begins || (once ? other->sequence == last && !second_copy_.is_damaged()
                                       : other->sequence <= last));
  const bool lacks_something =
      !stored.whole && (older().has_rest() || older().is_damaged() || newer().is_damaged());
  if ((!torn && newer().has_rest()) || lacks_something) {
    probe::hit<"replica.log_record_damaged">();
    throw store::Error(SQLITE_IOERR_DATA,
                       "the log is damaged behind record " + std::to_string(last));
  }
  probe::hit_if<"replica.one_head_copy_damaged">(last != 0 && !other);
  return stored;
}

std::vector<raft::Entry> Log::read_past(const Head& head) {
  Replay replay;
  const auto take = [&](Record record) {
    if (record.head.sequence > replay.head().sequence) {  // a crash may leave one in two files
      replay.take(std::move(record));
    }
  };
  History(path_).read(head.sequence, take);
  older().read(take);
  newer().read(take);
  return replay.entries_up_to(head.mark.index);
}

void Log::commit(raft::Index kept, const std::vector<raft::Entry>& entries) {
  invariant(kept >= head_.mark.index, "no record replaces what the snapshot covers");
  invariant(kept + entries.size() == head_.last_index,
            "the head names the last entry of its record");
  ++head_.sequence;
  probe::tracepoint(RecordBegan{head_});
  last_checksum_ = newer().append(last_checksum_, encode(head_), kept, entries);
}

void Log::commit_head() {
  commit(head_.last_index, {});
  second_copy_.save(encode(head_));
}

// The second copy goes first, so that a crash on the way finds the new head.
void Log::commit_anew() {
  invariant(head_.last_index == head_.mark.index,
            "the files are emptied only for a log without entries");
  ++head_.sequence;
  head_.begins = true;
  second_copy_.save(encode(head_));
  head_.begins = false;
  for (LogFile& file : files_) {
    file.clear();
    file.sync();
  }
  commit_head();
}

void Log::distrust(raft::Index up_to) {
  head_.distrusted_up_to = std::max(head_.distrusted_up_to, up_to);
}

void Log::restart_at(const raft::SnapshotMark& mark) {
  head_.mark = mark;
  head_.last_index = mark.index;
}

void Log::save(const std::optional<raft::HardState>& hard_state,
               const std::vector<raft::Entry>& entries) {
  invariant(hard_state.value_or(head_.hard_state).term >= head_.hard_state.term,
            "the durable term never falls");
  invariant(!head_.install, "nothing is saved while a snapshot is installed");
  head_.hard_state = hard_state.value_or(head_.hard_state);
  if (entries.empty()) {
    commit_head();
    return;
  }
  invariant(entries.front().index <= head_.last_index + 1, "the durable log has no gap");
  head_.last_index = entries.back().index;
  commit(entries.front().index - 1, entries);
  if (hard_state) {
    second_copy_.save(encode(head_));
  } else {
    second_copy_.note(encode(head_));
  }
}

void Log::begin_install(const raft::SnapshotMark& mark,
                        const std::optional<raft::HardState>& hard_state) {
  invariant(!head_.install, "one snapshot is installed at a time");
  invariant(mark.index > head_.mark.index, "a snapshot is newer than the one that it replaces");
  head_.hard_state = hard_state.value_or(head_.hard_state);
  head_.install = mark;
  commit_head();
}

void Log::finish_install() {
  invariant(head_.install.has_value(), "only an install that has begun is finished");
  restart_at(*std::exchange(head_.install, std::nullopt));
  commit_head();
}

void Log::compact(const raft::SnapshotMark& mark) {
  invariant(mark.index >= head_.mark.index, "the start of the durable log never goes back");
  invariant(mark.index <= head_.last_index, "the log is cut at an entry that it holds");
  head_.mark = mark;
  commit_head();
  if (older().greatest_index() <= mark.index) {
    if (history_) {
      history_->keep(older());
    }
    older().clear();
    newer_ = 1 - newer_;
  }
}

void Log::trust() {
  probe::hit<"replica.disk_trusted_again">();
  head_.distrusted_up_to = 0;
  commit_head();
}

void Log::distrust_for_ever() {
  lose_vote();
  commit_head();
}

raft::Restored Log::recover(raft::Index applied) {
  probe::tracepoint(RecoveryBegan{second_copy_.text(), applied});
  StoredLog stored = read();
  existed_ = stored.has_head;
  recover_head(stored, applied);
  recover_install(applied);
  recover_state(applied);
  const bool goes_on = stored.has_head && stored.whole && head_.mark == stored.head.mark &&
                       head_.last_index == stored.head.last_index;
  if (goes_on) {
    make_durable(stored.head);
    commit_head();
  } else {
    second_copy_.save_again();  // a torn save must find it on the disk
    commit_anew();
  }

  raft::Restored restored;
  restored.hard_state = head_.hard_state;
  restored.snapshot = head_.mark;
  if (goes_on) {
    restored.log = std::move(stored.entries);
  }
  restored.applied = applied;
  restored.distrusted_up_to = head_.distrusted_up_to;
  invariant(restored.log.size() == head_.last_index - head_.mark.index,
            "a recovered log has every entry that its head names");
  invariant(applied >= head_.mark.index, "a recovered log continues the state");
  invariant(applied <= std::max(head_.last_index, head_.distrusted_up_to),
            "a member whose log is behind its state does not vote");
  invariant(!head_.install, "recovery finishes an install or forgets it");
  return restored;
}

// What was read may exist in the system's memory only, if the process before this one was stopped
// before a sync, or by one that failed. The order is that of commit(): the second copy is that of a
// record that is on the disk.
void Log::make_durable(const Head& found) {
  second_copy_.save_again();
  older().cut_rest();
  older().sync();
  newer().cut_rest();
  newer().write_last_again();
  newer().sync();
  const std::optional<Head> other = head_in(second_copy_.text());
  if (!other || other->sequence != found.sequence) {
    second_copy_.save(encode(found));
  }
}

void Log::lose_vote() {
  probe::hit<"replica.vote_lost">();
  head_.hard_state.vote = raft::kNobody;
  distrust(UINT64_MAX);
}

void Log::recover_head(const StoredLog& stored, raft::Index applied) {
  head_ = stored.head;
  head_.begins = false;
  head_.written_twice = true;
  if (!stored.has_head && applied == 0) {
    restart_at({0, 0, initial_});
  } else if (!stored.has_head) {
    lose_vote();
    restart_at({0, 0, initial_});
  } else if (!stored.whole) {
    probe::hit<"replica.log_damaged_at_start">();
    distrust(head_.last_index);
    restart_at(head_.mark);
  }
}

void Log::recover_install(raft::Index applied) {
  const auto install = std::exchange(head_.install, std::nullopt);
  probe::hit_if<"replica.install_interrupted_before_the_state">(install &&
                                                                applied < install->index);
  if (install && applied >= install->index) {
    probe::hit<"replica.install_finished_after_restart">();
    restart_at(*install);
  }
}

void Log::recover_state(raft::Index applied) {
  if (applied < head_.mark.index) {  // the state machine lost its state
    probe::hit<"replica.state_older_than_the_log">();
    distrust(head_.last_index);
    restart_at({0, 0, initial_});
  }
  if (applied > std::max(head_.last_index, head_.distrusted_up_to)) {
    lose_vote();  // the log was once longer than its head knows
  }
}

}  // namespace replica
