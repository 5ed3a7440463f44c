// A user's history, page by page. The notifications give its order, and the transfers its amounts.
// Notifications hold no time, so that comes from the rows of their purchases and payouts.
#include "system/lottery/rules/ledger_state.h"

namespace lottery {

std::optional<HistoryView> LedgerState::history(std::string_view user, std::int64_t sequence) {
  std::optional<HistoryView> page = outbox_.page_of(std::string("user:").append(user), sequence);
  if (!page) {
    return page;
  }
  if (sequence == 0) {
    for (const PayoutView& payout : payouts_.under_way_of(user)) {
      page->others.push_back({.topic = {}, .kind = "paying", .payload = rpc::encode(payout)});
    }
    for (const DisputeView& dispute : disputes_.decided_of(user)) {
      const std::int64_t taken =
          books_.change_of(wallet_account(user), "recover:" + dispute.dispute);
      if (taken != 0) {
        page->others.push_back({.topic = {},
                                .kind = "taken_back",
                                .payload = rpc::encode(purchase(dispute.purchase).value()),
                                .to_balance = taken});
      }
    }
  }
  for (std::vector<HistoryRow>* const rows : {&page->rows, &page->others}) {
    for (HistoryRow& row : *rows) {
      add_details(row);
      add_amounts(row, wallet_account(user));
    }
  }
  return page;
}

void LedgerState::add_amounts(HistoryRow& row, const std::string& wallet) {
  if (row.kind == "won") {
    const auto prize = rpc::decode_known<PrizeView>(row.payload);
    row.to_balance =
        books_.change_of(wallet, "win:" + prize.draw + ":" + std::to_string(prize.ticket) + ":" +
                                     std::to_string(prize.tier));
  } else if (row.kind == "paying" || row.kind == "paid_out" || row.kind == "returned") {
    row.to_balance =
        books_.change_of(wallet, "payout:" + rpc::decode_known<PayoutView>(row.payload).payout);
  } else if (row.kind == "adjusted") {  // this and the next do not name their transfers
    row.to_balance = rpc::decode_known<AdjustmentView>(row.payload).amount;
  } else if (row.kind == "charged_too_often") {
    row.to_balance = rpc::decode_known<PurchaseView>(row.payload).price;
    row.to_card = -row.to_balance;
  } else if (row.kind == "confirmed" || row.kind == "refunded" || row.kind == "credited") {
    add_amounts_of_purchase(row, wallet);
  }
}

// A purchase takes its payment and its refund to the archive, but no transfer that came afterwards.
void LedgerState::add_amounts_of_purchase(HistoryRow& row, const std::string& wallet) {
  const std::string id = rpc::decode_known<PurchaseView>(row.payload).purchase;
  const Purchase purchase = any_purchase(id).value();
  Books own(purchases_.find(id) ? database_ : *old_purchases_.look_at(id));
  const std::string failed_refund = "unrefund:" + purchase.refund_key;
  if (row.kind == "confirmed") {
    row.to_balance = own.change_of(wallet, "balance:" + id);
    row.to_card =
        own.change_of(clearing_account(purchase.bank_key), "capture:" + purchase.bank_key);
  } else if (row.kind == "refunded") {
    const std::string card = clearing_account(purchase.refund_key);
    row.to_card = own.change_of(card, "refund:" + purchase.refund_key) +
                  books_.change_of(card, failed_refund);
  } else {
    row.to_balance =
        books_.change_of(wallet, goodwill_transfer(id)) + books_.change_of(wallet, failed_refund);
  }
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
  } else if (row.kind == "paying" || row.kind == "paid_out" || row.kind == "returned") {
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
