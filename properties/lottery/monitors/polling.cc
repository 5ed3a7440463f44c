// S77: workers and cashiers poll sooner while work waits, and otherwise at their usual rate.
// Polling too often uses up the provider's rate limit, and too seldom lets a backlog grow for
// longer than a universe lasts.
//
// Oracle: what each loop has fetched, and the calls under way. Blind: the usual rate itself.
#include <array>

#include "properties/lottery/monitors/monitor.h"
#include "system/lottery/protocol/settlement_rows.h"
#include "system/lottery/worker/tracepoints.h"

namespace properties {
namespace {

// The first one leases calls.
std::array<lottery::Loop, 2> loops_of(bool is_cashier) {
  using enum lottery::Loop;
  return is_cashier ? std::array{payments, movements} : std::array{work, settlement};
}

const char* loop_name(lottery::Loop loop) {
  return std::array{"work", "settlement", "payments", "movements"}.at(
      static_cast<std::size_t>(loop));
}

}  // namespace

class Polling final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override {
    if (const auto* paused = point.as<lottery::LoopPaused>()) {
      on_paused(context, *paused);
    } else if (const auto* resumed = point.as<lottery::LoopResumed>()) {
      Poller& own = poller(context, resumed->loop);
      require(context, !context.is_early(own.earliest), "a loop pauses while nothing waits",
              loop_name(resumed->loop));
      require(context, !context.is_late(own.latest), "a loop goes on as soon as something waits",
              loop_name(resumed->loop));
      own.is_paused = false;
    } else if (const auto* fetched = point.as<lottery::LoopFetched>()) {
      on_fetched(context, *fetched);
    } else if (const auto* step = point.as<lottery::SlotStep>()) {
      on_slot(context, *step);
    } else if (point.as<lottery::WinnersDone>() != nullptr) {
      end_pause(context, lottery::Loop::work);
    } else if (const auto* timed = point.as<lottery::WinnersTimed>()) {
      on_timed(context, *timed);
    } else if (const auto* began = point.as<lottery::DrainBegan>()) {
      for (const lottery::Loop loop : loops_of(began->is_cashier)) {
        poller(context, loop).is_draining = true;
        end_pause(context, loop);
      }
    } else if (const auto* ended = point.as<lottery::DrainEnded>()) {
      for (const lottery::Loop loop : loops_of(ended->is_cashier)) {
        const Poller& own = poller(context, loop);
        require(context, !ended->is_in_time || (!own.is_paused && own.calls == 0),
                "a shutdown waits for loops and their calls", loop_name(loop));
      }
    }
  }

 private:
  struct Poller {
    bool is_paused = false;
    bool has_more = false;
    bool is_draining = false;
    simnet::Duration earliest{};  // end of the pause
    simnet::Duration latest{};
    // Of the loops that lease calls.
    bool has_backlog = false;
    std::int64_t calls = 0;
  };
  struct Process {
    std::map<lottery::Loop, Poller> loops;
    std::int64_t winners_batch = 200;
  };

  Poller& poller(const Context& context, lottery::Loop loop) {
    return processes_.of(context.host).loops[loop];
  }
  void on_paused(const Context& context, const lottery::LoopPaused& paused) {
    Poller& own = poller(context, paused.loop);
    const std::chrono::milliseconds with_more(paused.loop == lottery::Loop::settlement  ? 50
                                              : paused.loop == lottery::Loop::movements ? 800
                                                                                        : 0);
    const simnet::Duration average = own.is_draining ? simnet::Duration()
                                     : own.has_more  ? with_more
                                                     : paused.usual;
    own.is_paused = true;
    own.has_more = false;
    own.earliest = context.now() + average / 2;
    own.latest = own.earliest + average;
  }

  void on_fetched(const Context& context, const lottery::LoopFetched& fetched) {
    if (fetched.loop != lottery::Loop::work) {
      poller(context, fetched.loop).has_more =
          fetched.count >=
          (fetched.loop == lottery::Loop::settlement ? lottery::kRowsPerFile.get() : 1);
    } else if (fetched.count == threshold("worker.jobs_per_round")) {
      end_pause(context, fetched.loop);
    }
  }

  void on_slot(const Context& context, const lottery::SlotStep& step) {
    using enum lottery::SlotStep::Kind;
    const lottery::Loop loop = loops_of(step.is_cashier).front();
    Poller& own = poller(context, loop);
    own.calls += step.kind == began ? 1 : step.kind == ended ? -1 : 0;
    if (std::exchange(own.has_backlog, step.has_backlog) && !step.has_backlog &&
        step.kind == ended) {
      end_pause(context, loop);
    }
  }

  void on_timed(const Context& context, const lottery::WinnersTimed& timed) {
    const std::int64_t most = threshold("worker.winners_per_job");
    std::int64_t& batch = processes_.of(context.host).winners_batch;
    if (timed.took < std::chrono::milliseconds(60)) {
      batch = std::min(batch * 5 / 4, most);
    } else if (timed.took > std::chrono::milliseconds(200)) {
      batch = std::max<std::int64_t>(batch / 2, 50);
    }
    require(context, timed.next_batch == std::min(batch, most),
            "batches of winners grow while the ledger is fast, and halve when it is slow");
  }

  // The worker also skips its next pause.
  void end_pause(const Context& context, lottery::Loop loop) {
    Poller& own = poller(context, loop);
    own.has_more = loop == lottery::Loop::work;
    own.earliest = std::min(own.earliest, context.now());
    own.latest = std::min(own.latest, context.now());
  }

  PerProcess<Process> processes_;
};

template Checker make_property<Polling>(const SharedEvidence&);

}  // namespace properties
