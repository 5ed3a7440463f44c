// S68: commands enter the log in order, within the limits and delays of group commit.
// system/lottery/ledger/ledger_node.h states them.
//
// Oracle: the commands that the leader has accepted. Blind: delays after a clock fault, and until a
// comparison of clocks has succeeded.
#include <deque>

#include "properties/lottery/monitors/monitor.h"
#include "system/lottery/ledger/tracepoints.h"
#include "system/raft/tracepoints.h"

namespace properties {

class GroupCommit final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override {
    if (const auto* queued = point.as<lottery::CommandQueued>()) {
      on_queued(context, *queued, processes_.of(context.host));
    } else if (const auto* taken = point.as<lottery::BatchTaken>()) {
      on_taken(context, *taken, processes_.of(context.host));
    } else if (point.as<lottery::BatchFinished>() != nullptr) {
      Process& own = processes_.of(context.host);
      --own.in_flight;
      own.deposed_at.reset();
      reschedule(context, own);
    } else if (point.as<lottery::ComparisonBegan>() != nullptr) {
      processes_.of(context.host).compared_at = simnet::Duration::max();
    } else if (point.as<lottery::ClocksCompared>() != nullptr) {
      processes_.of(context.host).compared_at = context.now();
    } else if (const auto* called = point.as<raft::Called>()) {
      on_call(context, *called, processes_.of(context.host));
    }
  }

 private:
  struct Waiting {
    lottery::Command command;
    simnet::Duration deadline;
  };
  struct Process {
    std::deque<Waiting> queue;
    std::optional<simnet::Duration> due;  // of the most urgent command
    std::optional<simnet::Duration> may_leave_at;
    std::int64_t in_flight = 0;
    simnet::Duration window_end = simnet::Duration::min();
    std::int64_t in_window = 0;
    bool is_busy = false;
    std::optional<simnet::Duration> compared_at;  // clocks, for which an entry may wait
    bool has_handed_over = false;
    std::optional<simnet::Duration> deposed_at;
  };

  static void on_queued(const Context& context, const lottery::CommandQueued& queued,
                        Process& own) {
    using std::chrono::milliseconds;
    constexpr milliseconds kWindow(100);
    constexpr milliseconds kPatience(300);
    const simnet::Duration now = context.now();
    if (now >= own.window_end) {
      own.is_busy = std::exchange(own.in_window, 0) >= threshold("ledger.busy_commands") &&
                    now - kWindow < own.window_end;
      own.window_end = now + kWindow;
    }
    ++own.in_window;
    own.queue.push_back({queued.command, queued.deadline.time_since_epoch()});
    const bool is_patient =
        can_wait(queued.command) && own.queue.back().deadline > now + 2 * kPatience;
    const simnet::Duration due =
        now + (is_patient ? kPatience : milliseconds(own.is_busy ? 10 : 0));
    own.due = std::min(own.due.value_or(due), due);
    reschedule(context, own);
  }

  static void reschedule(const Context& context, Process& own) {
    const bool is_full = std::ssize(own.queue) >= threshold("ledger.commands_per_entry");
    if (own.due && own.in_flight < threshold(is_full ? "ledger.full_entries_in_flight"
                                                     : "ledger.entries_in_flight")) {
      const simnet::Duration at = is_full ? context.now() : std::max(context.now(), *own.due);
      own.may_leave_at = std::min(own.may_leave_at.value_or(at), at);
    }
  }

  void on_taken(const Context& context, const lottery::BatchTaken& taken, Process& own) {
    require(context, own.may_leave_at && context.now() >= *own.may_leave_at,
            "an entry waits for more commands, and for a place among those in flight");
    require(context,
            !context.is_late(own.may_leave_at) || own.compared_at >= own.may_leave_at ||
                context.outside.clocks_may_be_wrong(),
            "an entry leaves as soon as it is due and has a place");
    const std::int64_t most = threshold("ledger.commands_per_entry");
    std::int64_t count = 0;
    std::optional<lottery::Command> last;
    const auto fits = [&] { return count < most || relies_on(own.queue.front().command, *last); };
    for (; own.queue.size() > taken.left; own.queue.pop_front()) {
      require(context, fits(), "an entry keeps to its size");
      if (own.queue.front().deadline >= context.now()) {
        last = std::move(own.queue.front().command);
        ++count;
      }
    }
    require(context, std::cmp_equal(count, taken.commands),
            "exactly the commands whose callers have given up are dropped");
    constexpr std::size_t kLarge_bytes = 400'000;  // from here on, the limit in bytes may end it
    require(context,
            own.queue.empty() || !fits() || taken.bytes > kLarge_bytes ||
                count == lottery::kMaxCommandsPerEntry,
            "an entry takes all commands that fit");
    own.in_flight += count > 0 ? 1 : 0;
    own.due = own.queue.empty() ? std::nullopt : std::optional(context.now());
    own.may_leave_at.reset();
    reschedule(context, own);
  }

  // After a transfer the successor commits the entries, so their callers may wait a little.
  void on_call(const Context& context, const raft::Called& called, Process& own) {
    if (called.call.verb == raft::Verb::transfer_leadership) {
      own.has_handed_over = true;
    } else if (own.in_flight == 0 && called.core.role() != raft::Role::leader) {
      own.has_handed_over = false;
    }
    const bool is_deposed =
        own.in_flight > 0 && called.core.role() != raft::Role::leader && !own.has_handed_over;
    own.deposed_at =
        is_deposed ? std::optional(own.deposed_at.value_or(context.now())) : std::nullopt;
    if (is_deposed) {
      require(context, !context.is_late(own.deposed_at),
              "a deposed leader answers its callers at once");
    }
  }

  PerProcess<Process> processes_;
};

template Checker make_property<GroupCommit>(const SharedEvidence&);

}  // namespace properties
