// S65: a snapshot is sent when Raft asks, resumes where it broke off, and leaves no files behind.
//
// Oracle: the calls of the core, and the files of both sides. Blind: the content (S10).
#include "properties/lottery/monitors/monitor.h"
#include "system/replica/tracepoints.h"

namespace properties {

class SnapshotTransfers final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override {
    const auto own = [&]() -> Process& { return processes_.of(context.host); };
    if (const auto* returned = point.as<raft::Returned>()) {
      own().term = returned->core.term();
      if (returned->ready == nullptr) {
        return;
      }
      for (const raft::NodeId to : returned->ready->snapshots_to_send) {
        if (Transfer& transfer = own().transfers[to]; !std::exchange(transfer.is_open, true)) {
          transfer.due = context.now();
        }
      }
    } else if (const auto* began = point.as<replica::TransferBegan>()) {
      Transfer& transfer = own().transfers[began->to];
      require(context, transfer.is_open && !transfer.is_sending,
              "a follower is sent one snapshot at a time");
      transfer.is_sending = true;
      transfer.term = own().term;
      transfer.due.reset();
    } else if (const auto* ended = point.as<replica::TransferEnded>()) {
      on_ended(context, *ended, own());
    } else if (const auto* called = point.as<raft::Called>()) {
      if (called->call.verb == raft::Verb::report_snapshot) {
        on_report(context, *called, own());
      }
    } else if (const auto* writing = point.as<replica::CheckpointBegan>()) {
      const int refusals = std::exchange(own().refusals, 0);
      require(context,
              writing->replaced == nullptr ||
                  writing->replaced->mark.index < writing->core.snapshot().index || refusals >= 2,
              "a checkpoint is used again unless it is outdated or was refused twice");
      own().needed_at.reset();
      own().cuts_of_nothing = 0;
    } else if (const auto* change = point.as<store::FileChange>()) {
      if (change->name == "log-checkpoint" && change->kind == store::FileChange::Kind::truncate) {
        own().cuts_of_nothing += context.size_of(change->name) == change->offset ? 1 : 0;
        require(context, own().cuts_of_nothing < 10, "the freeing of a checkpoint comes to an end");
      }
    } else if (const auto* settled = point.as<replica::Settled>()) {
      on_settled(context, *settled, own());
    } else if (point.as<raft::Started>() != nullptr) {
      require(context, context.size_of("log-checkpoint") == 0, "a start frees the last checkpoint");
    } else {
      judge_receiver(context, point);
    }
  }

 private:
  struct Transfer {
    std::optional<simnet::Duration> due;  // of its beginning, or of its report
    bool is_open = false;                 // Raft waits for the report
    bool is_sending = false;
    raft::Term term = 0;
    replica::Sent last;
    std::chrono::seconds pause{};
  };
  struct Process {
    std::map<raft::NodeId, Transfer> transfers;
    raft::Term term = 0;
    // Of its checkpoint.
    int refusals = 0;
    std::optional<simnet::Duration> needed_at;  // by a transfer that made progress
    std::optional<simnet::Duration> used_at;
    std::optional<simnet::Duration> shrunk_at;  // its file, since it was given up
    std::uint64_t left_bytes = 0;
    int cuts_of_nothing = 0;  // since it was last written
    // Of the snapshot that it receives.
    std::optional<std::uint64_t> hash;
    std::uint64_t here_bytes = 0;
  };

  void on_ended(const Context& context, const replica::TransferEnded& ended, Process& own) {
    using std::chrono::seconds;
    Transfer& transfer = own.transfers[ended.to];
    const replica::Sent& sent = ended.sent;
    require(context, sent.whole || !sent.arrived, "a snapshot that has arrived was sent whole");
    const bool has_progress =
        sent.there_bytes > (transfer.last.arrived ? 0 : transfer.last.there_bytes);
    transfer.pause = sent.arrived   ? seconds(0)
                     : has_progress ? seconds(1)
                                    : std::clamp(2 * transfer.pause, seconds(1), seconds(10));
    transfer.due = context.now() + transfer.pause;
    transfer.last = sent;
    transfer.is_sending = false;
    own.refusals += sent.whole && !sent.arrived ? 1 : 0;
    own.used_at = context.now();
    own.needed_at = sent.arrived || has_progress ? own.used_at : own.needed_at;
  }

  void on_report(const Context& context, const raft::Called& called, Process& own) {
    Transfer& transfer = own.transfers[called.call.number];
    require(
        context, transfer.due && !context.is_early(*transfer.due) && !context.is_late(transfer.due),
        "a snapshot that fails is tried again after a pause that doubles while nothing arrives");
    require(context,
            called.call.has_arrived == (transfer.last.arrived && transfer.term == own.term),
            "Raft learns whether the snapshot of this term has arrived");
    transfer.due.reset();
    transfer.is_open = false;
  }

  void on_settled(const Context& context, const replica::Settled& settled, Process& own) {
    bool is_sending = false;
    for (const auto& [to, transfer] : own.transfers) {
      require(context, !context.is_late(transfer.due),
              "a snapshot that Raft asks for is sent and reported");
      is_sending = is_sending || transfer.is_sending;
    }
    if (is_sending || !own.used_at || settled.is_held) {
      own.shrunk_at.reset();
      return;
    }
    const std::chrono::seconds kept(threshold("replica.checkpoint_kept_s"));
    if (settled.checkpoint != nullptr) {
      require(context, context.now() <= *own.used_at + kept + time_to_install(*settled.checkpoint),
              "a checkpoint that nobody uses is given up");
      own.shrunk_at.reset();
      return;
    }
    require(context, !own.needed_at || context.now() > *own.needed_at + kept,
            "the log waits for a follower that has got a checkpoint");
    const std::uint64_t bytes = context.size_of("log-checkpoint");
    if (!own.shrunk_at || bytes < own.left_bytes) {
      own.shrunk_at = context.now();
      own.left_bytes = bytes;
    }
    require(context, bytes == 0 || !context.is_late(*own.shrunk_at + std::chrono::seconds(1)),
            "the file of a checkpoint that was given up shrinks to nothing");
  }

  void judge_receiver(const Context& context, const probe::Tracepoint& point) {
    constexpr std::string_view kFile = "log-arriving";
    const auto* began = point.as<replica::ArrivalBegan>();
    const auto* chunk = point.as<replica::ChunkStored>();
    if (began == nullptr && chunk == nullptr && point.as<replica::ArrivalCleared>() == nullptr &&
        point.as<replica::ArrivalAnswered>() == nullptr) {
      return;
    }
    Process& own = processes_.of(context.host);
    const std::uint64_t before_bytes = own.here_bytes;
    own.here_bytes = began != nullptr   ? began->here_bytes
                     : chunk != nullptr ? before_bytes + chunk->bytes
                                        : 0;
    require(context, context.size_of(kFile) == own.here_bytes,
            "a file holds what has arrived of a snapshot, until that is done with", kFile);
    if (began != nullptr) {
      require(context, !own.hash || own.here_bytes == (own.hash == began->hash ? before_bytes : 0),
              "the same snapshot resumes, and another one begins anew");
      own.hash = began->hash;
    } else if (chunk != nullptr && context.host.used_disk()->stats().lied_syncs == 0) {
      const auto step_bytes = static_cast<std::uint64_t>(threshold("replica.arrival_synced_bytes"));
      require(context,
              before_bytes / step_bytes == own.here_bytes / step_bytes ||
                  !context.host.used_disk()->at_risk(kFile).own_writes,
              "a snapshot is synced as it arrives", kFile);
    }
  }

  PerProcess<Process> processes_;
};

template Checker make_property<SnapshotTransfers>(const SharedEvidence&);

}  // namespace properties
