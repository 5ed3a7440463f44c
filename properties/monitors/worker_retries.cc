#include "properties/monitors/worker_retries.h"

namespace properties {

void WorkerRetries::on_tracepoint(const Context& context, const probe::Tracepoint& point) {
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

void WorkerRetries::on_ended(const Context& context, const lottery::TryEnded& ended, Calls& calls) {
  using enum lottery::TryEnded::Of;
  using std::chrono::milliseconds;
  Call& call = calls[ended.call];
  const simnet::Duration last = call.began_at + milliseconds(2500);
  const bool has_more = ended.of == bank
                            ? context.now() < last
                            : ++call.tries < threshold(ended.of == worker ? "worker.record_tries"
                                                                          : "cashier.record_tries");
  call.due = ended.of == bank ? std::min(context.now() + milliseconds(500), last)
                              : context.now() + milliseconds(300);
  if (ended.is_final || !has_more) {
    calls.take(ended.call);
  }
}

}  // namespace properties
