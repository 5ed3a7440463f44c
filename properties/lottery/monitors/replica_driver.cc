// S62: a replica saves, reports and compacts what Raft decides, without delay. The events that S20
// relies on are checked here.
//
// Oracle: the state of the core after each call. Blind: delays after a pause or a clock drift.
#include "properties/lottery/monitors/monitor.h"
#include "system/lottery/ledger/tracepoints.h"
#include "system/replica/events.h"
#include "system/replica/tracepoints.h"

namespace properties {

class ReplicaDriver final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override {
    if (const auto* called = point.as<raft::Called>()) {
      on_call(context, *called, processes_.of(context.host));
    } else if (const auto* returned = point.as<raft::Returned>()) {
      std::optional<simnet::Duration>& since = processes_.of(context.host).ready_since;
      since =
          returned->core.has_ready() ? std::optional(since.value_or(context.now())) : std::nullopt;
    } else if (const auto* settled = point.as<replica::Settled>()) {
      on_settled(context, *settled, processes_.of(context.host));
    } else if (const auto* configured = point.as<lottery::LedgerConfigured>()) {
      processes_.of(context.host).configured = *configured;
    } else if (const auto* started = point.as<raft::Started>()) {
      const lottery::LedgerConfigured& wanted = processes_.of(context.host).configured;
      require(context,
              started->options.append_bytes_max == wanted.append_bytes_max &&
                  started->options.inflight_max == wanted.appends_in_flight_max,
              "Raft runs with the ledger's options");
    } else if (const auto* drained = point.as<lottery::LedgerDrained>()) {
      require(context, drained->is_durable, "a shutdown leaves no entry to apply again");
    }
  }

  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override {
    const auto context = event.name().starts_with("raft.")
                             ? Context::of(at, evidence.outside, evidence.reference)
                             : std::nullopt;
    if (!context) {
      return;
    }
    Process& own = processes_.of(context->host);
    if (const auto* opened = event.as<replica::Opened>()) {
      own.hard_state = {opened->term, opened->vote};
      own.last_index = opened->first_index - 1;
      own.commit = std::min(opened->applied_index, opened->last_index);
      own.is_trusted = opened->distrusted_up_to == 0;
    } else if (const auto* saved = event.as<replica::HardStateSaved>()) {
      own.hard_state = {saved->term, saved->vote};
    } else if (const auto* appended = event.as<replica::LogAppended>()) {
      own.last_index = appended->first_index + appended->terms.size() - 1;
    } else if (const auto* installed = event.as<replica::SnapshotInstalled>()) {
      own.last_index = installed->index;
    } else if (const auto* advanced = event.as<replica::CommitAdvanced>()) {
      require(*context, std::exchange(own.commit, advanced->index) < advanced->index,
              "a commit is reported once");
    } else if (const auto* elected = event.as<replica::Elected>()) {
      require(*context, std::exchange(own.elected, elected->term) < elected->term,
              "an election is reported once");
    } else if (event.as<replica::LogTrusted>() != nullptr) {
      require(*context, !std::exchange(own.is_trusted, true), "a repaired log is reported once");
    }
  }

 private:
  struct Process {
    lottery::LedgerConfigured configured;
    std::optional<simnet::Duration> ready_since;
    std::optional<simnet::Duration> ticked_at;
    std::optional<simnet::Duration> tick;  // the interval
    std::optional<raft::Index> cut_from;   // the log's first index before a compaction
    // As its events have said.
    raft::HardState hard_state;
    raft::Term elected = 0;
    raft::Index last_index = 0;
    raft::Index commit = 0;
    bool is_trusted = true;
  };

  void on_call(const Context& context, const raft::Called& called, Process& own) {
    require(context, !context.is_late(own.ready_since), "Raft's output is handled at once");
    if (called.call.verb == raft::Verb::compact) {
      own.cut_from = called.core.first_index();
    } else if (called.call.verb == raft::Verb::tick) {
      if (own.ticked_at && own.tick) {
        const simnet::Duration due = *own.ticked_at + *own.tick;
        require(context, !context.is_early(due) && !context.is_late(due),
                "ticks keep their interval");
      }
      own.ticked_at = context.now();
    }
  }

  void on_settled(const Context& context, const replica::Settled& settled, Process& own) {
    const raft::Core& core = settled.core;
    const replica::Head& head = settled.head;
    own.tick = settled.options.tick;
    require(context,
            own.tick == own.configured.tick &&
                settled.options.keep_entries == own.configured.keep_entries &&
                settled.options.compact_every == own.configured.compact_every &&
                settled.options.is_copy == own.configured.is_copy &&
                (settled.options.witness != nullptr) == own.configured.has_bank,
            "a replica runs with the ledger's options");
    require(context,
            head.hard_state == raft::HardState{core.term(), core.vote()} &&
                head.mark == core.snapshot() && head.last_index == core.last_index() &&
                (head.distrusted_up_to == 0) == core.may_vote() && !head.install,
            "the stored log has the term, vote, entries and distrust that Raft has");
    require(context,
            own.hard_state == head.hard_state && own.last_index == head.last_index &&
                own.commit == core.commit() && own.is_trusted == core.may_vote() &&
                (core.role() != raft::Role::leader || own.elected == core.term()),
            "each vote, entry, commit and election is reported");
    judge_compaction(context, settled, own);
  }

  void judge_compaction(const Context& context, const replica::Settled& settled, Process& own) {
    const raft::Core& core = settled.core;
    const raft::Index unneeded =
        std::min({core.applied() - std::min(core.applied(), settled.options.keep_entries),
                  settled.durable_index,
                  settled.checkpoint != nullptr ? settled.checkpoint->mark.index : UINT64_MAX});
    const raft::Index first =
        std::exchange(own.cut_from, std::nullopt).value_or(core.first_index());
    const bool is_due = !settled.is_held && unneeded >= first + settled.options.compact_every;
    require(
        context, core.first_index() == (is_due ? std::min(unneeded, core.commit()) + 1 : first),
        "the log drops entries when enough have gathered that no follower, checkpoint or backup "
        "needs");
  }

  PerProcess<Process> processes_;
};

template Checker make_property<ReplicaDriver>(const SharedEvidence&);

}  // namespace properties
