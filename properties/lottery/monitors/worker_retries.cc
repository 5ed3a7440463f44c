// S82: workers and cashiers retry a few times, with pauses, and only what has failed. The ledger
// hands out again whatever they drop, so no outcome depends on it.
//
// Oracle: the result of each try. Blind: a call that is given up too early.
#include "properties/lottery/monitors/by_address.h"
#include "properties/lottery/monitors/monitor.h"
#include "system/lottery/worker/tracepoints.h"

namespace properties {

class WorkerRetries final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override {
    if (const auto* began = point.as<lottery::TryBegan>()) {
      Call& call = calls_.of(context.host)[began->call];
      if (began->is_first) {
        call = {context.now()};
        return;
      }
      const std::optional<simnet::Duration> due = std::exchange(call.due, std::nullopt);
      require(context, due && !context.is_early(*due) && !context.is_late(due),
              "a retry follows a failure after a pause, within its limit");
    } else if (const auto* ended = point.as<lottery::TryEnded>()) {
      on_ended(context, *ended, calls_.of(context.host));
    }
  }

 private:
  struct Call {
    simnet::Duration began_at{};
    std::int64_t tries = 0;
    std::optional<simnet::Duration> due = {};  // of the next try
  };
  using Calls = ByAddress<Call>;

  static void on_ended(const Context& context, const lottery::TryEnded& ended, Calls& calls) {
    using enum lottery::TryEnded::Of;
    using std::chrono::milliseconds;
    Call& call = calls[ended.call];
    const simnet::Duration last = call.began_at + milliseconds(2500);
    const bool has_more =
        ended.of == bank ? context.now() < last
                         : ++call.tries < threshold(ended.of == worker ? "worker.record_tries"
                                                                       : "cashier.record_tries");
    call.due = ended.of == bank ? std::min(context.now() + milliseconds(500), last)
                                : context.now() + milliseconds(300);
    if (ended.is_final || !has_more) {
      calls.take(ended.call);
    }
  }

  PerProcess<Calls> calls_;
};

template Checker make_property<WorkerRetries>(const SharedEvidence&);

}  // namespace properties
