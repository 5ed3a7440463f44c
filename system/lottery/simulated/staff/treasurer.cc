#include "system/lottery/simulated/staff/treasurer.h"

#include <utility>

#include "system/env/async.h"
#include "system/lottery/backoffice/desk.h"

namespace lottery {
namespace {

constexpr std::uint64_t kTreasurerPause_ms = 16'000;  // at most
constexpr std::uint64_t kPurchasesPerRefund = 6;
constexpr const char* kTreasurer = "treasurer";

}  // namespace

Treasurer::Treasurer(env::Env& env, const LedgerMembers& ledger, std::vector<env::Endpoint> desks)
    : env_(env), ledger_(env, ledger), desks_(env, traffic::equals(std::move(desks))) {}

env::awaitable<void> Treasurer::work(bool only_payouts) {
  for (;;) {
    const std::chrono::milliseconds pause(2000 +
                                          env_.random("treasurer.pause") % kTreasurerPause_ms);
    co_await env::sleep_for(env_, pause);
    co_await settle_matters(only_payouts);
    if (!only_payouts) {
      co_await follow_news();
    }
  }
}

env::awaitable<void> Treasurer::settle_matters(bool only_payouts) {
  std::string target = "/matters?skip=0";
  const std::string told = co_await ask(std::move(target), std::string());
  const MattersView matters = told.empty() ? MattersView() : rpc::decode<MattersView>(told);
  for (const DisputeView& dispute : matters.disputes) {
    const std::uint64_t choice = env_.random("treasurer.dispute") % 4;
    if (choice < 2 && !only_payouts) {  // else they want to think about it
      target = "/decide";
      std::string body = rpc::encode(DecideDispute{
          dispute.dispute, choice == 0 ? dispute.amount : 0, kTreasurer, "looked at it"});
      co_await ask(std::move(target), std::move(body));
    }
  }
  for (const StrayView& stray : matters.strays) {
    if (stray.kind == kUnfundedPayout) {
      target = "/settle";
      std::string body = rpc::encode(SettleStray{stray.movement, "", kTreasurer, "added funds"});
      co_await ask(std::move(target), std::move(body));
    }
  }
  for (const PaymentView& payout : matters.doubts) {
    target = "/return";  // which is refused for a charge or a refund
    std::string body = rpc::encode(ReturnPayout{payout.reference, kTreasurer, "never made"});
    co_await ask(std::move(target), std::move(body));
  }
}

// They hear of purchases as the auditor does, also of those that are not paid.
env::awaitable<void> Treasurer::follow_news() {
  const env::Result<OutboxRows> news = co_await ledger_.outbox(read_);
  for (std::size_t i = 0; news && i < news->rows.size(); ++i) {
    const OutboxRow& row = news->rows[i];
    read_ = row.sequence;
    if ((row.kind != "confirmed" && row.kind != "refunded") ||
        env_.random("treasurer.refund") % kPurchasesPerRefund != 0) {
      continue;
    }
    const std::string purchase = rpc::decode<PurchaseView>(row.payload).purchase;
    std::string target = "/money/" + purchase;
    std::string trail = co_await ask(std::move(target), std::string());
    if (!trail.empty() && env_.random("treasurer.known") % 4 == 0) {
      co_await settle_known_charge(std::move(trail));
      continue;
    }
    target = "/refund";
    std::string body = rpc::encode(RefundPurchase{purchase, kTreasurer, "he has complained"});
    co_await ask(std::move(target), std::move(body));
  }
}

// The desk must not refund it, because it has bought a ticket. The stray has no amount.
env::awaitable<void> Treasurer::settle_known_charge(std::string trail) {
  const MoneyView money = rpc::decode<Trail>(trail).money;
  for (const PaymentView& payment : money.payments) {
    if (payment.kind == "charge" && payment.state == "SUCCEEDED") {
      const std::string id = "again-" + payment.payment;
      Command stray = RecordStray{id, "charge", payment.payment, payment.intent, 0};
      co_await ledger_.propose(std::move(stray));
      std::string target = "/settle";
      std::string body = rpc::encode(SettleStray{id, "", kTreasurer, "it is in the books"});
      co_await ask(std::move(target), std::move(body));
    }
  }
}

env::awaitable<std::string> Treasurer::ask(std::string target, std::string body) {
  rpc::HttpRequest request{body.empty() ? "GET" : "POST", std::move(target), {}, std::move(body)};
  const std::size_t desk = env_.random("treasurer.desk") % desks_.endpoints().size();
  const traffic::HttpCaller::Outcome outcome =
      co_await desks_.ask(desk, std::move(request), env_.now() + std::chrono::seconds(10));
  co_return outcome.response&& outcome.response->status == 200 ? outcome.response->body : "";
}

}  // namespace lottery
