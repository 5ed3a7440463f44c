// A user's history, page by page. Notifications hold no time, so it comes from the rows of their
// purchases and payouts.
#include "system/lottery/rules/ledger_state.h"

namespace lottery {

std::optional<HistoryView> LedgerState::history(std::string_view user, std::int64_t sequence) {
  std::optional<HistoryView> page = outbox_.page_of(std::string("user:").append(user), sequence);
  if (page) {
    for (HistoryRow& row : page->rows) {
      add_details(row);
    }
  }
  return page;
}

void LedgerState::add_details(HistoryRow& row) {
  if (row.kind == "confirmed") {
    const Purchase purchase =
        any_purchase(rpc::decode_known<PurchaseView>(row.payload).purchase).value();
    // What is paid from the balance at once has only the time of its reservation.
    row.at_us = purchase.attempt > 0
                    ? purchase.charging_since_us
                    : purchase.hold_deadline_us - draws_.find(purchase.draw).value().hold_ttl_us;
  } else if (row.kind == "won") {
    const auto prize = rpc::decode_known<PrizeView>(row.payload);
    row.number = tickets(prize.draw, prize.ticket - 1, 1).rows.at(0).choice;
  } else if (row.kind == "paid_out" || row.kind == "returned") {
    const Payout payout = payouts_.get(rpc::decode_known<PayoutView>(row.payload).payout);
    const std::optional<Payment> payment = payments_.find(payout.bank_key());
    row.at_us = payment
                    ? payment->since_us
                    : payout.call_due_us - (payout.sends == 0 ? 0 : bank_lease_us(payout.sends));
    row.account = payout.account;
    row.was_unfunded = row.kind == "returned" && corrections_.knows(unfunded_id(payout.id));
  }
}

}  // namespace lottery
