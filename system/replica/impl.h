// The implementation of Replica, in three files: recovery and the calls of the service
// (replica.cc), the Ready loop (drive.cc), and sending and installing snapshots (snapshots.cc).
// waiting.h holds the calls that wait.
//
// Every change of the core calls wake(), which schedules the Ready loop as a separate task. That
// task runs after everything that arrived at the same instant or while the disk was busy, so these
// messages and proposals share one record of the log.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "system/env/async.h"
#include "system/raft/core.h"
#include "system/replica/founders.h"
#include "system/replica/log.h"
#include "system/replica/replica.h"
#include "system/replica/transport.h"
#include "system/replica/waiting.h"

namespace replica {

class Replica::Impl final : public Inbox {
 public:
  // Opens and recovers. Errors: store::Error.
  Impl(env::Env& env, StateMachine& machine, ReplicaOptions options);
  void start();

  env::awaitable<Outcome> propose(std::string payload);
  env::awaitable<Outcome> change(raft::Configuration next);
  env::awaitable<bool> wait_linearizable(env::Duration timeout);
  env::awaitable<bool> wait_applied(std::uint64_t index, env::Duration timeout);
  bool transfer_leadership(raft::NodeId to);
  std::uint64_t applied() const { return machine_.applied_index(); }
  const raft::Core& core() const { return core_; }
  const Log& log() const { return log_; }
  std::shared_ptr<void> hold_log() const { return log_hold_; }

  void receive(std::vector<raft::Message> messages) override;
  bool receive_snapshot(raft::Message message, const env::DatabaseFile& state) override;
  Founding founding() const override;

 private:
  // The state that arrived with a snapshot message, while the core decides about the message.
  struct Arriving {
    raft::Index index = 0;
    env::DatabaseFile state;
  };

  // A checkpoint for another member, and what came of the latest try.
  struct Transfer {
    bool under_way = false;  // the core waits for a report
    bool uses_checkpoint = false;
    std::uint64_t there_bytes = 0;  // what the member had of it
    env::Duration pause{};
  };

  // The state is a cache of the log: what was lost of it is applied again.
  void rebuild_state();
  raft::Core recover();
  raft::Core core_from(raft::Restored restored);
  void tell_opened(const std::vector<raft::Entry>& entries);
  // Takes part from now on.
  void begin();
  env::awaitable<void> begin_when_founded();
  env::awaitable<Founders::Promised> remember_promises();
  env::awaitable<void> regain_vote();
  env::awaitable<void> regain_vote_without_a_leader();
  bool takes_part() const { return !stopped_ && founders_.standing() != Standing::waiting; }
  env::WaiterPtr<Outcome> add(std::optional<raft::Core::Proposed> proposed);
  env::awaitable<void> tick_loop();

  void wake();
  // Does everything that the core asks for. A disk error ends the process, and later calls do
  // nothing.
  void drive();
  void handle(raft::Ready ready);
  void persist(const raft::Ready& ready);
  void apply(const std::vector<raft::Entry>& committed);
  void tell_entries(const std::vector<raft::Entry>& entries);
  void tell_role();
  env::awaitable<void> give_up_later();
  void tell_commit();
  void compact_if_due();

  void install(const raft::Ready& ready);
  void send_snapshots(const std::vector<raft::NodeId>& receivers);
  env::awaitable<void> transfer(raft::NodeId to);
  env::awaitable<Sent> bring(raft::NodeId to);
  // Makes one, unless there is one after which the log still has all entries. One at a time.
  env::awaitable<std::shared_ptr<const Checkpoint>> checkpoint();
  std::ptrdiff_t checkpoint_users() const;  // transfers that use it, or wait for it
  env::awaitable<void> write_checkpoint();
  // False when the disk has no room for it.
  env::awaitable<bool> write_state(env::DatabaseFile file);
  env::DatabaseFile checkpoint_file() const;
  env::DatabaseFile arriving_file() const;
  void empty_checkpoint_file() const;
  env::awaitable<void> free_checkpoint_file();
  void drop_checkpoint();
  void keep_checkpoint();  // for a while after its last use
  // The log keeps what comes after this entry, for members that are given a checkpoint.
  raft::Index needed_after();

  env::Env& env_;
  StateMachine& machine_;
  const ReplicaOptions options_;
  Log log_;
  Founders founders_;
  raft::Core core_;
  Transport transport_;
  Proposals proposals_;
  Reads reads_;
  AppliedWaits applied_waits_;
  bool awake_ = false;  // drive() is about to run
  bool stopped_ = false;
  raft::Term leading_ = 0;     // the term that Elected was emitted for; 0: none
  bool handing_over_ = false;  // leadership, since transfer_leadership()
  raft::Index told_commit_ = 0;
  std::optional<Arriving> arriving_;
  std::map<raft::NodeId, Transfer> transfers_;
  std::shared_ptr<const Checkpoint> checkpoint_;
  env::Instant checkpoint_until_{};  // it is given up when nobody has used it for a while
  int refusals_ = 0;                 // how often it was sent whole and not installed
  bool writing_checkpoint_ = false;
  env::Condition checkpoint_written_;
  const std::shared_ptr<void> log_hold_ = std::make_shared<int>();  // shared: the log is not cut
};

}  // namespace replica
