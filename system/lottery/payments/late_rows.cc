#include "system/lottery/payments/late_rows.h"

#include <utility>

#include "system/probe/probe.h"

namespace lottery {

LateRows::LateRows(env::Env& env, LedgerClient& ledger, PaymentProvider& provider,
                   const PaymentOptions& options)
    : env_(env),
      ledger_(ledger),
      provider_(provider),
      unit_(options.list_every),
      pace_(env.now(), options.idle_list_every),
      stopped_(env) {
  due_at_.fill(env.now());  // nothing says how far the last process has looked
}

void LateRows::stop() {
  is_stopped_ = true;
  stopped_.notify_all();
}

env::awaitable<void> LateRows::watch() {
  for (;;) {
    co_await stopped_.wait_until(env_.now() + kDepths.front().every * unit_);
    if (is_stopped_) {
      co_return;
    }
    const env::Instant now = env_.now();
    const env::Result<ProviderView> used = co_await ledger_.provider();
    if (used && used->cursor != cursor_) {
      cursor_ = used->cursor;
      cursor_moved_at_ = now;
    }
    if (!used || used->cursor.empty() || !pace_.is_due(now, used->cursor)) {
      continue;
    }
    std::size_t depth = kDepths.size() - 1;
    while (depth > 0 && now < due_at_.at(depth)) {
      --depth;
    }
    // A search that is overdue goes back so much further. The span counts from the newest row, so
    // the time since that has come is taken off, until nothing is left to read.
    const env::Duration span =
        kDepths.at(depth).span * unit_ + (cursor_moved_at_ - due_at_.at(depth));
    LookBack first{span > env::Duration::zero() ? used->cursor : "",
                   std::chrono::ceil<std::chrono::seconds>(span).count()};
    if (co_await search(std::move(first))) {
      pace_.has_read(now);
      for (std::size_t done = 0; done <= depth; ++done) {
        due_at_.at(done) = now + kDepths.at(done).every * unit_;
      }
    }
  }
}

env::awaitable<bool> LateRows::search(LookBack step) {
  while (!step.before.empty() && !is_stopped_) {
    std::optional<LookBack> next = co_await provider_.look_back(std::move(step));
    if (!next) {
      co_return false;
    }
    step = std::move(*next);
    const env::Result<MovementRows> late = co_await ledger_.unbooked(step.found);
    bool is_done = late.has_value();
    for (std::size_t i = 0; is_done && i < late->rows.size(); ++i) {
      is_done = co_await record(late->rows[i]);
    }
    if (!is_done) {
      co_return false;
    }
  }
  co_return true;
}

// The ledger takes a row only at its cursor, so a second command puts the cursor back. If that one
// is lost, the rows between them are read again, which does no harm.
env::awaitable<bool> LateRows::record(RecordMovement row) {
  constexpr int kCursorHasMoved = 409;
  const env::Result<ProviderView> used = co_await ledger_.provider();
  // A replica that lags may have no cursor yet.
  const std::string cursor = used ? used->cursor : "";
  if (cursor.empty()) {
    co_return false;
  }
  probe::hit<"cashier.row_found_behind_the_cursor">();
  row.after = cursor;
  Proposals both(1, row);
  both.emplace_back(RecordMovement{row.movement, cursor, "other"});
  const std::vector<env::Result<LedgerReply>> replies = co_await ledger_.propose(std::move(both));
  co_return replies.front() && replies.front()->status != kCursorHasMoved;
}

}  // namespace lottery
