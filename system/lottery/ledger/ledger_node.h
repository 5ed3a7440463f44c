// The ledger process: one replica of the ledger. The leader gathers commands into log entries
// (group commit) and answers once an entry is committed and applied. Every replica answers reads at
// the requested level of freshness.
//
// ledger_call.h defines the calls. A replica that does not lead answers a command with 421
// `not_leader`. A replica that cannot be as fresh as asked answers a query with 503 `behind`. 503
// `unknown`: the command may be committed, now or later. A crash loses nothing that was answered;
// the caller finds out by repeating the command with the same key.
//
// Decisions:
// - Commands gather under load (kBatchesInFlight, kBusyWait), so that a commit, a message and a
//   read of the accounts serve more of them. A single request of a user never waits on an idle
//   ledger. More entries may be in flight if they are full, so that a distant quorum does not limit
//   the rate.
// - Commands that can_wait() wait for the next entry, because an entry costs each replica as much
//   as several commands. Callers send them in calls of their own, so that they do not hold up a
//   purchase.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "system/env/async.h"
#include "system/env/waiter.h"
#include "system/lottery/ledger/bootstrap_guard.h"
#include "system/lottery/ledger/headroom.h"
#include "system/lottery/ledger/ledger_machine.h"
#include "system/lottery/protocol/ledger_call.h"
#include "system/lottery/protocol/ledger_members.h"
#include "system/lottery/protocol/protocol.h"
#include "system/probe/threshold.h"
#include "system/replica/codec.h"
#include "system/replica/replica.h"
#include "system/rpc/serve.h"
#include "system/store/backup_source.h"

namespace lottery {

struct LedgerOptions {
  std::vector<OpenDraw> initial_draws;  // the leader opens those that are missing
  std::uint64_t id = 1;                 // of this process among the members
  LedgerMembers members = {{1, "ledger", false}};
  // See replica::ReplicaOptions for this and the following.
  std::uint64_t keep_entries = 1024;
  std::uint64_t compact_every = 1024;
  env::Duration tick = std::chrono::milliseconds(100);
  std::size_t append_bytes_max = 64 * 1024;
  std::size_t appends_in_flight_max = 16;
  bool is_copy = false;
  std::optional<env::Endpoint> bank = {};  // which is asked whether copies are new enough
  int checkpoint_pages = 2048;  // of the books, in one go: what is asked meanwhile waits so long
  std::int64_t kept_in_books_us = kKeptInBooks_us;  // then what is over moves to the archive
  // Whether the server of this name may make the call. Empty: all may.
  std::function<bool(const std::string& caller, const LedgerCall& call)> permits = {};
  std::function<void(FiguresView& figures)> measure_disk = {};  // may be empty
  // For the BootstrapGuard; without keepers there is none.
  std::vector<RecordKeeper> record_keepers = {};
  bool tolerates_another_lottery = false;
};

class LedgerNode {
 public:
  // Opens the disk, recovers and listens. The returned object is the process's root.
  static std::shared_ptr<LedgerNode> start(env::Env& env, LedgerOptions options);

  LedgerNode(env::Env& env, LedgerOptions options);

  // Hands over leadership, if this replica leads, and answers the calls that it has accepted.
  env::awaitable<void> drain(env::Instant deadline);
  store::BackupSource backup_source();  // books, archive and log

 private:
  // The commands of one call, which are answered together.
  struct Call {
    Call(env::Env& env, std::size_t commands) : answers(commands), open(commands), done(env) {}
    void answer(std::size_t position, LedgerAnswer answer);

    LedgerAnswers answers;
    std::size_t open;  // commands without an answer
    env::Waiter<bool> done;
  };
  struct Pending {
    std::shared_ptr<Call> call;
    std::size_t position = 0;     // in the call
    std::shared_ptr<void> place;  // see take_place()
    Command command;
    std::size_t bytes = 0;  // in the entry
    env::Instant deadline;  // when the caller gives up
  };
  using Batch = std::vector<Pending>;

  // Commands per entry.
  static inline const probe::Threshold<std::size_t> kBatchMax{
      "ledger.commands_per_entry", 256, {1, 4}};
  // An entry stays well below the limit of the log. No command that could succeed exceeds
  // kCommandMax_bytes.
  static constexpr std::size_t kBatchMax_bytes = replica::kPayloadLimit_bytes / 2;
  static constexpr std::size_t kCommandMax_bytes = 1 << 16;
  // Purchases that a user may hold or pay for at a time. More would let him keep tickets from
  // others, and fill the log.
  static inline const probe::Threshold<std::int64_t> kUnderWayMax{
      "ledger.purchases_per_user", 100, {2, 4}};
  // Up to kBatchesInFlight entries leave at once, whatever their size. Beyond that only full
  // batches leave, so that under load commands gather while they wait.
  static inline const probe::Threshold<std::size_t> kBatchesInFlight{
      "ledger.entries_in_flight", 2, {1, 1}};
  static inline const probe::Threshold<std::size_t> kFullBatchesInFlight{
      "ledger.full_entries_in_flight", 8, {2, 3}};
  // How long a command that can_wait() waits for the next entry. An edge takes calls of more than
  // half a second for a sign of overload.
  static constexpr env::Duration kCompanyWait = std::chrono::milliseconds(300);
  // While many commands come, all of them wait for company, but only for a moment. Nobody notices,
  // and the disk is synced a fifth as often.
  static constexpr env::Duration kBusyWait = std::chrono::milliseconds(10);
  static constexpr env::Duration kBusyWindow = std::chrono::milliseconds(100);
  // Commands in one window.
  static inline const probe::Threshold<std::size_t> kBusy{"ledger.busy_commands", 100, {1, 4}};

  // Between two tries to compare clocks.
  static constexpr env::Duration kClockPause = std::chrono::milliseconds(200);

  void serve();
  bool is_due() const;
  // Counts a command that has come, and tells how long it may wait for others.
  env::Duration company_wait(const Command& command, env::Instant deadline);
  Batch take_batch();
  // `sets_time_back`: see ledger_clock.cc.
  std::string stamp(Batch& batch, bool sets_time_back);
  // What is refused without a place in the log; null: the rules decide.
  std::optional<LedgerAnswer> refuse_at_once(const Command& command, std::size_t bytes);
  // Counts a Hold among the purchases that its user has under way, and any other command against
  // the headroom, until the returned object is gone.
  std::shared_ptr<void> take_place(const Command& command);
  std::int64_t next_now_us();
  // The clock that log time follows, and what it needs: see ledger_clock.cc.
  std::int64_t clock_us() const;
  std::int64_t clock_base_us() const;
  bool clock_is_in_doubt();
  env::awaitable<void> compare_clocks(
      bool needs_all = false);  // of the voters, or it changes nothing
  // Sets log time back when it is far ahead of most clocks (ledger_clock.cc).
  env::awaitable<void> watch_clock();
  env::awaitable<bool> most_are_behind(std::int64_t log_us);
  bool is_behind_the_log();  // this replica's clock, by far
  // Whether entries of this format may be written (ledger_formats.cc).
  env::awaitable<bool> agree_on(std::uint8_t format, env::Instant deadline);
  void finish(const Batch& batch, const replica::Replica::Outcome& outcome);
  LedgerAnswer not_leader() const;

  env::awaitable<void> commit_loop();
  env::awaitable<void> carry(Batch batch);
  env::awaitable<void> open_draws();
  env::awaitable<void> hand_over(env::Instant deadline);
  // The other voters; those first that have answered lately.
  std::vector<raft::NodeId> successors() const;
  env::awaitable<void> wait_for_leader(env::Instant deadline);
  env::awaitable<LedgerAnswers> propose(Proposals commands, env::Instant deadline);
  env::awaitable<LedgerAnswer> change(MemberChange wanted, env::Instant deadline);
  env::awaitable<std::string> handle(std::string request, env::Instant deadline,
                                     std::string caller);
  env::awaitable<LedgerAnswer> read(LedgerQuery query);
  static LedgerAnswer error_answer(int status, std::string_view word, std::string_view detail);
  bool is_learner() const;
  env::awaitable<bool> is_fresh(std::string level, std::int64_t watermark);
  // How long this replica still waits for a sign of its leader; zero: it does not hear from it.
  env::Duration until_silence() const;
  // Completes soon after there is what the caller waits for, or after kNewsWait. False if this
  // replica does not hear from its leader, so that it would not know.
  env::awaitable<bool> wait_for_news(const LedgerQuery& query);
  // `news`: there is a notification after query.after. `outcome`: the request has its outcome.
  bool has_news(const LedgerQuery& query);
  Reply read_now(const LedgerQuery& query);
  ReplicaView own_view() const;

  env::Env& env_;
  const LedgerOptions options_;
  LedgerMachine machine_;
  std::shared_ptr<replica::Replica> replica_;
  rpc::ServerPtr server_;
  // The keys of Holds without an answer, and how often each has come, by user.
  std::map<std::string, std::map<std::string, int, std::less<>>, std::less<>> asking_;
  std::deque<Pending> queue_;
  env::Instant due_ = env::Instant::max();  // when the queue has to leave
  env::Instant window_end_;                 // see kBusyWindow
  std::size_t in_window_ = 0;               // commands
  bool busy_ = false;                       // as the window before this one was
  std::size_t batches_in_flight_ = 0;
  bool sets_time_back_ = false;  // the next entry does, and travels alone
  // How far this clock is ahead of most, if by more than a minute.
  std::int64_t clock_error_us_ = 0;
  std::optional<std::int64_t> known_base_us_;  // clock_base_us() when the clock was last compared
  raft::Term clock_term_ = 0;                  // in which that was
  env::Condition changed_;  // the queue, or the number in flight
  Headroom headroom_;
};

}  // namespace lottery
