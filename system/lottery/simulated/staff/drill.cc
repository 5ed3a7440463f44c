#include "system/lottery/simulated/staff/drill.h"

#include <algorithm>
#include <utility>

#include "system/env/async.h"
#include "system/lottery/backoffice/reconciliation.h"
#include "system/probe/invariant.h"
#include "system/probe/probe.h"
#include "system/rpc/codec.h"

namespace lottery {
namespace {

constexpr env::Duration kDrillPause = std::chrono::milliseconds(500);
constexpr env::Duration kReconcileEvery = std::chrono::seconds(3);
constexpr env::Duration kDeskTimeout = std::chrono::seconds(10);
constexpr env::Duration kRivalWaits = std::chrono::seconds(6);
constexpr std::size_t kClerks = 2;
constexpr int kRestores = 6;

std::string clerk_at(std::size_t desk) { return "clerk-" + std::to_string(desk + 1); }

}  // namespace

Drill::Drill(env::Env& env, DrillOptions options)
    : env_(env),
      options_(std::move(options)),
      begins_at_(env.now() + options_.begins_after),
      ledger_(env, options_.ledger),
      desks_(env, traffic::equals(options_.desks)),
      work_(env) {
  if (options_.payments) {
    lost_.emplace(env, *options_.payments);
  }
  work_.spawn(work());
}

env::awaitable<void> Drill::work() {
  if (options_.kind == DrillKind::refunds) {
    return refund_all();
  }
  if (options_.kind == DrillKind::many_restores) {
    return restore_often();
  }
  return options_.kind == DrillKind::restore ? restore() : leave_old_records();
}

env::awaitable<void> Drill::wait_for_the_start() {
  co_await env::sleep_for(env_, std::max(begins_at_ - env_.now(), env::Duration::zero()));
}

env::awaitable<void> Drill::refund_all() {
  co_await wait_for_the_start();
  for (std::int64_t read = 0;;) {
    const env::Result<OutboxRows> news = co_await ledger_.outbox(read);
    for (std::size_t i = 0; news && i < news->rows.size(); ++i) {
      const OutboxRow& row = news->rows[i];
      read = row.sequence;
      for (std::size_t desk = 0; row.kind == "confirmed" && desk < kClerks; ++desk) {
        work_.spawn(refund(desk, rpc::decode<PurchaseView>(row.payload).purchase));
      }
      if (row.kind == "confirmed") {  // so that a fault at one refund spares the next
        co_await env::sleep_for(env_, kDrillPause);
      }
    }
    co_await env::sleep_for(env_, kReconcileEvery);
  }
}

env::awaitable<void> Drill::refund(std::size_t desk, std::string purchase) {
  std::string target = "/refund";
  std::string body = rpc::encode(RefundPurchase{std::move(purchase), clerk_at(desk), "a drill"});
  co_await insist(desk, std::move(target), std::move(body));
}

env::awaitable<void> Drill::wait_for_the_provider() {
  for (bool is_used = false; !is_used;) {
    co_await env::sleep_for(env_, kDrillPause);
    const env::Result<ProviderView> used = co_await ledger_.provider();
    is_used = used && used->since_us != 0;
  }
}

env::awaitable<void> Drill::mark_restored() {
  for (bool is_marked = false; !is_marked;) {
    Command mark = MarkRestored{};
    const env::Result<LedgerReply> reply = co_await ledger_.propose(std::move(mark));
    is_marked = reply.has_value();
    co_await env::sleep_for(env_, kDrillPause);
  }
  ways_ = env_.random("drill.ways");
}

env::awaitable<void> Drill::restore() {
  co_await wait_for_the_provider();
  if (lost_) {
    co_await lost_->make_all(options_.customer);
  }
  co_await wait_for_the_start();
  co_await mark_restored();
  for (std::size_t desk = 0; desk < kClerks; ++desk) {
    work_.spawn(reconcile(desk, Until::for_ever));
  }
}

// Without a rival, nobody makes up for what a confirmation has left out.
env::awaitable<void> Drill::restore_often() {
  co_await wait_for_the_provider();
  co_await wait_for_the_start();
  for (int round = 0; lost_ && round < kRestores; ++round) {
    co_await lost_->make_one_of_each(options_.customer);
    co_await mark_restored();
    co_await reconcile(0, Until::confirmed);
  }
  co_await reconcile(0, Until::for_ever);
}

// The confirmation books the payouts that name their user. Only the others are settled by hand. The
// second clerk waits before confirming. Otherwise that confirmation would do whatever a fault has
// made the first one leave out, and hide the mistake.
env::awaitable<void> Drill::reconcile(std::size_t desk, Until until) {
  constexpr int kUnsettledPayouts = 409;
  const env::Instant confirms_from = env_.now() + (desk == 0 ? env::Duration() : kRivalWaits);
  for (bool has_named_payouts = true;;) {
    const std::optional<MattersView> read = co_await all_strays(&ledger_);
    if (until == Until::confirmed && read && read->restored_us == 0) {
      co_return;
    }
    const MattersView matters = read.value_or(MattersView());
    for (const StrayView& stray : matters.strays) {
      if (stray.kind == "charge" || (stray.kind == "payout" && !has_named_payouts)) {
        co_await settle(desk, stray);
      }
    }
    if (matters.restored_us != 0 && env_.now() >= confirms_from) {
      std::string target = "/confirm-restore";
      std::string body = rpc::encode(ConfirmRestore{clerk_at(desk), "a drill"});
      const Reply reply = co_await insist(desk, std::move(target), std::move(body));
      has_named_payouts = has_named_payouts && reply.status != kUnsettledPayouts;
      if (lost_ && reply.status == 200 && rpc::decode<RestoreConfirmed>(reply.body).was_waiting) {
        probe::hit<"drill.restore_confirmed">();
        co_await lost_->report_confirmed();
      }
    }
    co_await env::sleep_for(env_, matters.restored_us != 0 ? kDrillPause : kReconcileEvery);
  }
}

// One clerk puts a charge on a balance while the other sends it back to the card. Which does what
// differs from charge to charge, and each leaves a quarter of them to the other or to the
// confirmation.
env::awaitable<void> Drill::settle(std::size_t desk, StrayView stray) {
  const std::uint64_t way = ways_ >> (static_cast<std::uint64_t>(stray.amount) % 59);
  if (stray.kind == "charge" && (way >> (1 + (2 * desk))) % 4 == 0) {
    co_return;
  }
  const std::string customer =
      stray.kind == "payout" || (way + desk) % 2 == 0 ? options_.customer : "";
  std::string target = "/settle";
  std::string body = rpc::encode(SettleStray{stray.movement, customer, clerk_at(desk), "a drill"});
  const Reply reply = co_await insist(desk, std::move(target), std::move(body));
  invariant(reply.status != 200 || rpc::decode<SettledStray>(reply.body).customer == customer,
            "a desk confirms a settlement only if the money went where the clerk has asked");
}

env::awaitable<void> Drill::leave_old_records() {
  traffic::HttpCaller bank(env_, traffic::equals({options_.bank}));
  const bool is_of_neighbour = env_.random("drill.owner") % 2 == 0;
  for (bool has_record = false; !has_record;) {
    env::awaitable<bool> making =
        lost_ ? lost_->leave_a_record(is_of_neighbour) : lose_charge_at_bank(&env_, &bank);
    has_record = co_await std::move(making);
    co_await env::sleep_for(env_, kDrillPause);
  }
  co_await wait_for_the_start();
  options_.on_old_records();
}

env::awaitable<Reply> Drill::insist(std::size_t desk, std::string target, std::string body) {
  for (;;) {
    rpc::HttpRequest request{"POST", target, {}, body};
    const traffic::HttpCaller::Outcome outcome = co_await desks_.ask(
        desk % options_.desks.size(), std::move(request), env_.now() + kDeskTimeout);
    if (outcome.response && outcome.response->status < 500) {
      co_return Reply{outcome.response->status, outcome.response->body};
    }
    co_await env::sleep_for(env_, kDrillPause);
  }
}

}  // namespace lottery
