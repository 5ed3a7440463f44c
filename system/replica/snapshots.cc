// The whole state from a leader to a follower whose missing entries are no longer in the log
// (paper section 7).
#include <xxhash.h>

#include <algorithm>
#include <memory>
#include <stdexcept>
#include <utility>

#include "system/probe/invariant.h"
#include "system/probe/probe.h"
#include "system/probe/threshold.h"
#include "system/replica/events.h"
#include "system/replica/impl.h"
#include "system/replica/tracepoints.h"
#include "system/store/gradual_copy.h"

namespace replica {
namespace {

const probe::Threshold<std::uint64_t> kFreed_bytes{
    "replica.freed_bytes", 16 << 20, {20'000, 60'000}};

// Pause before a follower that did not take a snapshot is offered another. It doubles while nothing
// more of it arrives: then the follower's disk may be full. It stays short, because the leader may
// need that follower to commit anything.
constexpr env::Duration kPauseAfterFailure = std::chrono::seconds(1);
constexpr env::Duration kLongestBreak = std::chrono::seconds(10);
constexpr env::Duration kPauseWhenFull = std::chrono::seconds(10);  // this disk
// A checkpoint that was sent whole so often, and not installed, is written anew: it may be damaged,
// or older than what the follower has.
constexpr int kMostRefusals = 2;
// Between the steps in which a checkpoint is written, so that users do not notice it.
constexpr env::Duration kPauseInWriting = std::chrono::milliseconds(30);
const probe::Threshold<std::size_t> kHashed_bytes{
    "replica.hashed_bytes", 1 << 20, {20'000, 60'000}};
// How long a checkpoint waits for a member that lost its connection, and the log for one that has
// installed it and catches up; longer for a large one.
const probe::Threshold<std::chrono::seconds> kCheckpointKept{
    "replica.checkpoint_kept_s", 60, {1, 5}};

}  // namespace

bool Replica::Impl::receive_snapshot(raft::Message message, const env::DatabaseFile& state) {
  if (!takes_part()) {
    return false;
  }
  if (!machine_.is_sound(state)) {
    probe::hit<"replica.snapshot_damaged_by_its_sender">();
    const SnapshotRefused refused{options_.id, message.from};
    env_.emit(refused);
    return false;
  }
  const raft::Index index = message.snapshot.index;
  invariant(!arriving_, "one snapshot is handed to Raft at a time");
  arriving_ = Arriving{index, state};
  core_.step(std::move(message));
  drive();
  arriving_.reset();
  return !stopped_ && core_.commit() >= index;
}

void Replica::Impl::install(const raft::Ready& ready) {
  const raft::SnapshotMark& mark = *ready.snapshot_to_install;
  if (!arriving_ || arriving_->index != mark.index) {
    throw std::logic_error("raft wants a snapshot that did not arrive");
  }
  log_.begin_install(mark, ready.hard_state);
  // When the log was dropped, the state machine may already be ahead of the snapshot.
  probe::hit_if<"replica.state_ahead_of_snapshot">(machine_.applied_index() >= mark.index);
  if (machine_.applied_index() < mark.index) {
    machine_.restore(arriving_->state);
  }
  if (machine_.applied_index() < mark.index) {
    throw store::Error(SQLITE_CORRUPT, "the snapshot is older than it says");
  }
  machine_.make_durable();  // the entries up to the mark leave the log
  probe::hit<"replica.state_replaced_before_the_log">();
  invariant(machine_.durable_index() >= mark.index,
            "the state is durable before the log is emptied");
  log_.finish_install();
  const SnapshotInstalled installed{options_.id, mark.index, mark.term};
  env_.emit(installed);
  applied_waits_.applied(machine_.applied_index());
}

void Replica::Impl::send_snapshots(const std::vector<raft::NodeId>& receivers) {
  for (const raft::NodeId to : receivers) {
    if (!std::exchange(transfers_[to].under_way, true)) {
      env::spawn(env_, transfer(to));
    } else {
      probe::hit<"replica.snapshot_already_on_its_way">();  // its end will be reported
    }
  }
}

env::awaitable<void> Replica::Impl::transfer(raft::NodeId to) {
  const raft::Term term = core_.term();
  Transfer& transfer = transfers_.at(to);
  invariant(transfer.under_way, "a transfer is noted before it begins");
  invariant(!transfer.uses_checkpoint, "a member gets one transfer at a time");
  transfer.uses_checkpoint = true;
  probe::tracepoint(TransferBegan{to});
  const Sent sent = co_await bring(to);
  probe::tracepoint(TransferEnded{to, sent});
  transfer.uses_checkpoint = false;
  const bool more_arrived = sent.arrived || sent.there_bytes > transfer.there_bytes;
  if (more_arrived || transfer.pause == env::Duration::zero()) {  // not again and again for nothing
    keep_checkpoint();
  }
  transfer.there_bytes = sent.arrived ? 0 : sent.there_bytes;
  transfer.pause = more_arrived ? env::Duration::zero() : 2 * transfer.pause;
  if (!sent.arrived) {
    probe::hit<"replica.snapshot_did_not_arrive">();
    transfer.pause = std::clamp(transfer.pause, kPauseAfterFailure, kLongestBreak);
    co_await env::sleep_for(env_, transfer.pause);
  }
  transfer.under_way = false;
  const bool in_term = term == core_.term();
  probe::hit_if<"replica.snapshot_arrived_in_another_term">(sent.arrived && !in_term);
  core_.report_snapshot(to, sent.arrived && in_term);
  wake();
}

env::awaitable<Sent> Replica::Impl::bring(raft::NodeId to) {
  Sent sent;
  try {
    const std::shared_ptr<const Checkpoint> checkpoint = co_await this->checkpoint();
    if (checkpoint == nullptr || core_.role() != raft::Role::leader) {
      co_return sent;
    }
    raft::Message message;
    message.kind = raft::MessageKind::snapshot;
    message.from = options_.id;
    message.to = to;
    message.term = core_.term();
    message.snapshot = checkpoint->mark;
    std::shared_ptr<const Checkpoint> state = checkpoint;
    sent = co_await transport_.send_snapshot(std::move(message), std::move(state));
    if (sent.whole && !sent.arrived && checkpoint == checkpoint_) {
      ++refusals_;
    }
  } catch (const store::Error& error) {
    stopped_ = true;
    env_.fail_stop(error.what());
  }
  co_return sent;
}

std::ptrdiff_t Replica::Impl::checkpoint_users() const {
  return std::ranges::count_if(transfers_,
                               [](const auto& each) { return each.second.uses_checkpoint; });
}

env::awaitable<std::shared_ptr<const Checkpoint>> Replica::Impl::checkpoint() {
  while (writing_checkpoint_) {
    co_await checkpoint_written_.wait();
  }
  const bool refused = refusals_ >= kMostRefusals && checkpoint_users() == 1;
  probe::hit_if<"replica.checkpoint_written_anew">(refused);
  if (checkpoint_ == nullptr || checkpoint_->mark.index < core_.snapshot().index || refused) {
    writing_checkpoint_ = true;
    co_await write_checkpoint();
    writing_checkpoint_ = false;
    checkpoint_written_.notify_all();
  }
  co_return checkpoint_;
}

// The term and configuration that belong to a state are known when the core has applied the same
// entries as the state machine, which may be ahead for a moment after a start.
env::awaitable<bool> Replica::Impl::write_state(env::DatabaseFile file) {
  try {
    while (machine_.applied_index() != core_.applied() || !machine_.write_checkpoint(file)) {
      co_await env::sleep_for(env_, kPauseInWriting);
    }
    co_return true;
  } catch (const store::NoRoomForCopy&) {
    probe::hit<"replica.no_room_for_a_checkpoint">();
  }
  co_return false;
}

env::awaitable<void> Replica::Impl::write_checkpoint() {
  invariant(writing_checkpoint_, "others wait while a checkpoint is written");
  probe::tracepoint(CheckpointBegan{core_, checkpoint_.get()});
  drop_checkpoint();
  auto written = std::make_shared<Checkpoint>();
  env::DatabaseFile to = checkpoint_file();
  if (!co_await write_state(std::move(to))) {
    drop_checkpoint();
    co_await env::sleep_for(env_, kPauseWhenFull);
    co_return;
  }
  written->mark = core_.mark_at_applied();
  invariant(written->mark.index <= machine_.applied_index(),
            "a checkpoint claims no more than its state has");
  invariant(written->mark.index >= core_.snapshot().index, "the log continues a new checkpoint");
  checkpoint_ = written;  // from now on the log keeps what follows it
  written->parts = machine_.unchanging_parts();
  written->parts.insert(written->parts.begin(),
                        {checkpoint_file(), store::PlainFile(checkpoint_file()).size()});
  const std::unique_ptr<XXH3_state_t, XXH_errorcode (*)(XXH3_state_t*)> hash(XXH3_createState(),
                                                                             XXH3_freeState);
  XXH3_64bits_reset(hash.get());
  for (std::uint64_t& at = written->total_bytes;;) {
    const std::string piece = written->read(at, kHashed_bytes);
    if (piece.empty()) {
      break;
    }
    XXH3_64bits_update(hash.get(), piece.data(), piece.size());
    at += piece.size();
    co_await env::sleep_for(env_, env::Duration::zero());
  }
  // Without this, a file that is missing or cut short would stop the receiver instead.
  std::uint64_t end = 0;
  for (const store::FilePart& part : written->parts) {
    end += part.bytes;
    if (written->total_bytes < end && checkpoint_ == written) {
      throw store::Error(SQLITE_IOERR_DATA, part.file.path + " is missing or has fewer than " +
                                                std::to_string(part.bytes) + " bytes");
    }
  }
  written->hash = XXH3_64bits_digest(hash.get());
  keep_checkpoint();
}

env::DatabaseFile Replica::Impl::checkpoint_file() const {
  return env_.database_file(options_.log_name + "-checkpoint");
}

env::DatabaseFile Replica::Impl::arriving_file() const {
  return env_.database_file(options_.log_name + "-arriving");
}

void Replica::Impl::empty_checkpoint_file() const {
  if (store::PlainFile::exists(checkpoint_file())) {
    store::PlainFile(checkpoint_file()).truncate(0);
  }
}

void Replica::Impl::drop_checkpoint() {
  checkpoint_ = nullptr;
  refusals_ = 0;
  empty_checkpoint_file();
}

// A file system takes most of a second to free gigabytes at once.
env::awaitable<void> Replica::Impl::free_checkpoint_file() {
  try {
    for (std::uint64_t left = store::PlainFile(checkpoint_file()).size();
         left > 0 && checkpoint_ == nullptr && !writing_checkpoint_;) {
      left -= std::min(left, kFreed_bytes.get());
      store::PlainFile(checkpoint_file()).truncate(left);
      co_await env::sleep_for(env_, kPauseInWriting);
    }
  } catch (const store::Error& error) {
    stopped_ = true;
    env_.fail_stop(error.what());
  }
}

void Replica::Impl::keep_checkpoint() {
  if (checkpoint_ != nullptr) {
    checkpoint_until_ = env_.now() + kCheckpointKept.get() + time_to_install(*checkpoint_);
  }
}

raft::Index Replica::Impl::needed_after() {
  if (checkpoint_ == nullptr) {
    return core_.applied();
  }
  if (checkpoint_users() == 0 && env_.now() > checkpoint_until_) {
    checkpoint_ = nullptr;
    env::spawn(env_, free_checkpoint_file());
    return core_.applied();
  }
  return checkpoint_->mark.index;
}

}  // namespace replica
