#include "system/lottery/simulated/staff/operator.h"

#include <algorithm>
#include <utility>

#include "system/lottery/simulated/staff/mistakes.h"
#include "system/probe/probe.h"
#include "system/rpc/codec.h"

namespace lottery {
namespace {

constexpr env::Duration kRoundMin = std::chrono::seconds(4);
constexpr std::uint64_t kRoundSpread_ms = 12'000;
constexpr std::int64_t kPatience_us = 2'000'000;
constexpr env::Duration kJobsRound = std::chrono::seconds(10);
constexpr std::int64_t kPriceStep = 3;  // at most, up or down
// In the last seconds of a sale one decision in so many ends it early.
constexpr std::int64_t kLastSeconds_us = 20'000'000;
constexpr std::uint64_t kEarlyEnd = 10;
constexpr std::uint64_t kMistake = 2;  // one decision in so many
constexpr std::uint64_t kOtherEnd = 2;  // one change of a draw in so many moves its end
constexpr std::uint64_t kEndSpread_ms = 4000;
constexpr std::int64_t kEndEarlier_ms = 1500;  // at most
constexpr std::uint64_t kNoticeRound_ms = 2000;
constexpr std::uint64_t kTypingError = 3;  // one notice in so many

}  // namespace

Operator::Operator(env::Env& env, OperatorOptions options)
    : env_(env),
      options_(std::move(options)),
      ledger_(env, options_.ledger),
      maintenance_(env, options_.ledger),
      work_(env) {}

std::shared_ptr<Operator> Operator::start(env::Env& env, OperatorOptions options) {
  auto staff = std::make_shared<Operator>(env, std::move(options));
  staff->open_draws_ = staff->options_.draws.size();
  for (const std::string& draw : staff->options_.draws) {
    staff->work_.spawn(staff->watch(draw));
  }
  staff->work_.spawn(staff->tend_jobs());
  if (!staff->options_.desks.empty()) {
    staff->work_.spawn(staff->treasurer_.emplace(env, staff->options_.ledger, staff->options_.desks)
                           .work(staff->options_.is_beside_script));
  }
  if (!staff->options_.watched.empty()) {
    const OperatorOptions& all = staff->options_;
    staff->work_.spawn(
        staff->warden_.emplace(env, all.ledger, all.apps, all.watched, all.payments, all.banks)
            .work());
  }
  if (!staff->options_.is_beside_script) {
    staff->maintenance_.start();
  }
  return staff;
}

env::awaitable<void> Operator::drain(env::Instant deadline) {
  work_.cancel();
  co_await work_.join(deadline);
  co_await maintenance_.drain(deadline);
}

env::awaitable<void> Operator::watch(std::string draw) {
  for (bool open = true; open;) {
    const std::chrono::milliseconds pause(env_.random("operator.pause") % kRoundSpread_ms);
    co_await env::sleep_for(env_, kRoundMin + pause);
    Freshness freshness{std::string(kStale), 0};
    std::string id = draw;
    const env::Result<LedgerReply> seen =
        co_await ledger_.draw(std::move(id), std::move(freshness));
    if (!seen || seen->status != 200) {
      continue;
    }
    auto view = rpc::decode<DrawView>(seen->body);
    open = view.state == "OPEN";
    if (view.state == "CLOSED" && !view.commitment.empty()) {
      co_await seal_by_hand(draw);
      continue;
    }
    DrawView copy = view;
    Command command = co_await decide(std::move(copy));
    co_await act(std::move(command), std::move(view));
  }
  if (--open_draws_ == 0) {
    maintenance_.stop();
  }
  co_await write_notice(std::move(draw));
}

env::awaitable<void> Operator::act(Command command, DrawView draw) {
  const auto* change = std::get_if<AmendDraw>(&command);
  const bool sells_longer = change != nullptr && change->closes_at_us > draw.closes_at_us;
  const bool corrects = std::holds_alternative<CorrectResult>(command);
  const env::Result<LedgerReply> reply = co_await ledger_.propose(std::move(command));
  const int status = reply ? reply->status : 0;
  probe::hit_if<"operator.refused">(status >= 400);
  probe::hit_if<"operator.prolonged_a_sale">(sells_longer && status == 200);
  probe::hit_if<"operator.may_not_prolong_so_far">(sells_longer && status == 400);
  probe::hit_if<"operator.may_not_reopen">(sells_longer && status == 409 && draw.state != "OPEN");
  probe::hit_if<"operator.may_not_correct_yet">(corrects && status == 409);
}

env::awaitable<void> Operator::lose_patience(std::string draw) {
  if (env_.random("operator.patience") % kMistake != 0) {
    co_return;
  }
  Freshness freshness{std::string(kStale), 0};
  const env::Result<LedgerReply> seen =
      co_await ledger_.draw(std::move(draw), std::move(freshness));
  if (seen && seen->status == 200) {
    auto view = rpc::decode<DrawView>(seen->body);
    Command mistake = late_mistake(env_, view);
    co_await act(std::move(mistake), std::move(view));
  }
}

env::awaitable<void> Operator::write_notice(std::string draw) {
  constexpr std::string_view kRight = "Prizes are paid until 31 December.";
  constexpr std::string_view kWrong = "Prizes are paid until 31 Dezember.";
  const bool mistypes = env_.random("operator.notice") % kTypingError == 0;
  for (int written = mistypes ? 0 : 1; written < 2;) {
    const std::chrono::milliseconds pause(kNoticeRound_ms / 2 +
                                          env_.random("operator.notice") % kNoticeRound_ms);
    co_await env::sleep_for(env_, pause);
    Freshness freshness{std::string(kStale), 0};
    std::string id = draw;
    const env::Result<LedgerReply> seen =
        co_await ledger_.result(std::move(id), std::move(freshness));
    if (!seen || seen->status != 200) {
      continue;
    }
    if (rpc::decode<DrawResultView>(seen->body).offset == 0) {
      co_await lose_patience(draw);
      continue;
    }
    Command notice = CorrectResult{draw, std::string(written == 0 ? kWrong : kRight)};
    const env::Result<LedgerReply> reply = co_await ledger_.propose(std::move(notice));
    written += reply && reply->status == 200 ? 1 : 0;
  }
}

env::awaitable<void> Operator::tend_jobs() {
  for (;;) {
    co_await env::sleep_for(env_, kJobsRound);
    const env::Result<JobViews> parked = co_await ledger_.parked_jobs();
    if (!parked) {
      continue;
    }
    for (const JobView& job : parked->jobs) {
      Command release = ReleaseJob{job.job};
      co_await ledger_.propose(std::move(release));
    }
  }
}

env::awaitable<void> Operator::seal_by_hand(std::string draw) {
  const std::string staff(env_.host_name());
  const std::string resource = draw_lock(draw);
  Command acquire = AcquireLock{staff, resource, kPatience_us};
  const env::Result<LedgerReply> lock = co_await ledger_.propose(std::move(acquire));
  if (!lock || lock->status != 200) {
    co_return;
  }
  const std::int64_t token = rpc::decode<LockView>(lock->body).token;
  Command seal = SealDraw{std::move(draw), 1, 1, "typed by hand", token};
  co_await ledger_.propose(std::move(seal));
  Command release = ReleaseLock{staff, resource, token};
  co_await ledger_.propose(std::move(release));
}

env::awaitable<Command> Operator::decide(DrawView draw) {
  const std::uint64_t choice = env_.random("operator.choice");
  if (draw.state != "OPEN") {
    co_return late_mistake(env_, draw);
  }
  const std::int64_t left_us = draw.closes_at_us - env::to_unix_us(env_.wall_now());
  if (left_us < kLastSeconds_us && choice % kEarlyEnd == 0) {
    co_return CloseDraw{draw.draw};
  }
  if (choice / kEarlyEnd % kMistake == 0) {
    co_return co_await make_mistake(&env_, &ledger_, std::move(draw));
  }
  const auto step = static_cast<std::int64_t>(env_.random("operator.price") % (2 * kPriceStep + 1));
  // Free tickets stay free: a provider refuses to charge a few cents, so nobody could buy any more.
  const std::int64_t price =
      draw.price == 0 ? 0 : std::max<std::int64_t>(0, draw.price + step - kPriceStep);
  std::int64_t closes_at_us = draw.closes_at_us;
  if (env_.random("operator.end") % kOtherEnd == 0) {
    const auto later_ms = static_cast<std::int64_t>(env_.random("operator.end") % kEndSpread_ms);
    closes_at_us += 1000 * (later_ms - kEndEarlier_ms);
  }
  co_return AmendDraw{draw.draw, draw.version, price, closes_at_us};
}

}  // namespace lottery
