// What the bank does to purchases in the reference: leases of calls, outcomes, settlement.
#include <algorithm>

#include "properties/lottery/reference/ledger.h"
#include "system/rpc/codec.h"

namespace properties {
namespace {

using lottery::Reply;

std::int64_t lease_us(std::int64_t sends) {
  std::int64_t lease = lottery::kLeaseBase_us;
  for (std::int64_t send = 1; send < sends && lease < lottery::kLeaseMax_us; ++send) {
    lease *= 2;
  }
  return std::min(lease, lottery::kLeaseMax_us);
}

// Purchases and payouts have the same members for their calls.
template <class Caller>
bool is_due(const Caller& caller, std::int64_t now_us) {
  return caller.call_due_us <= now_us && (caller.not_after_us == 0 || caller.not_after_us > now_us);
}

template <class Caller>
void hand_out(Caller& caller, const lottery::LeaseBankCalls& lease, std::int64_t now_us) {
  if (caller.sends == 0 && lease.repeat_for_us > 0) {
    const std::int64_t behind_us = lease.bank_time_us > now_us ? lease.bank_time_us - now_us : 0;
    caller.not_after_us = now_us + std::min(behind_us, lottery::kMaxHoldTtl_us) +
                          std::min(lease.repeat_for_us, lottery::kMaxHoldTtl_us);
  }
  caller.sends += 1;
  caller.call_due_us = now_us + lease_us(caller.sends);
}

template <class Caller>
bool never_executed(const Caller& caller, std::int64_t as_of_us) {
  return caller.not_after_us > 0 && caller.not_after_us <= as_of_us;
}

}  // namespace

Reply ReferenceLedger::run(const lottery::LeaseBankCalls& command) {
  std::vector<std::pair<std::int64_t, PurchaseId>> due;
  for (const PurchaseId& id : open_) {
    const Purchase& purchase = purchases_.at(id);
    if (purchase.state != PurchaseState::held && is_due(purchase, now_us_)) {
      due.emplace_back(purchase.call_due_us, id);
    }
  }
  for (const PurchaseId& id : paying_) {
    if (is_due(payouts_.at(id), now_us_)) {
      due.emplace_back(payouts_.at(id).call_due_us, id);
    }
  }
  std::sort(due.begin(), due.end());
  const std::int64_t limit = std::clamp<std::int64_t>(command.limit, 1, 100);
  due.resize(std::min(due.size(), static_cast<std::size_t>(limit)));
  lottery::BankCalls answer;
  for (const auto& [when, id] : due) {
    if (const auto paying = payouts_.find(id); paying != payouts_.end()) {
      Payout& payout = paying->second;
      hand_out(payout, command, now_us_);
      answer.calls.push_back({"payout", payout.text, "payout-" + payout.text, payout.amount,
                              payout.account, 1, payout.sends, payout.not_after_us});
      continue;
    }
    Purchase& purchase = purchases_.at(id);
    hand_out(purchase, command, now_us_);
    const bool refund = purchase.state == PurchaseState::refunding;
    answer.calls.push_back({refund ? "refund" : "charge", purchase.text,
                            refund ? purchase.refund_key : purchase.bank_key, purchase.price,
                            purchase.card, purchase.attempt, purchase.sends,
                            purchase.not_after_us});
  }
  return {200, rpc::encode(answer)};
}

Purchase* ReferenceLedger::find_at_bank(std::string_view id) {
  Purchase* const purchase = find(id);
  return purchase == nullptr || payments_.contains(purchase->bank_key) ? nullptr : purchase;
}

void ReferenceLedger::answer_pay(const Purchase& purchase, Reply reply) {
  if (KeyRow* const row = keys_.find({purchase.pay_user, purchase.pay_key})) {
    row->reply = std::move(reply);
  }
}

void ReferenceLedger::confirm(Purchase& purchase) {
  books_.resolve("hold:" + purchase.text, "posted");
  const std::int64_t pool = purchase.price * lottery::kPoolSharePercent / 100;
  const std::string suspense = account::suspense(purchase.text);
  books_.post({"pool:" + purchase.text, "money", suspense, account::pool(purchase.draw), pool});
  books_.post({"house:" + purchase.text, "money", suspense, std::string(account::kHouse),
               purchase.price - pool});
  Draw& draw = draws_.find(purchase.draw)->second;
  for (std::int64_t i = 0; i < purchase.count; ++i) {
    purchase.tickets.push_back(draw.next_ticket);
    tickets_[{purchase.draw, draw.next_ticket}] = purchase.text;
    ++draw.next_ticket;
  }
  count_play(purchase.user, purchase.state == PurchaseState::held ? 0 : purchase.price,
             purchase.price);
  move_to(purchase, PurchaseState::confirmed);
  tell(purchase, "confirmed");
  Job receipt;
  receipt.id = "receipt:" + purchase.text;
  receipt.kind = "receipt";
  receipt.lane = "user:" + purchase.user;
  receipt.payload = purchase.text;
  receipt.due_us = now_us_;
  jobs_.add({index_, position_}, std::move(receipt));
}

void ReferenceLedger::tell(const Purchase& purchase, std::string kind) {
  outbox_.tell("user:" + purchase.user, std::move(kind), view_reply(200, purchase).body);
}

// REQUIRES: CHARGING or ABANDONING.
void ReferenceLedger::captured(Purchase& purchase) {
  books_.post({"capture:" + purchase.bank_key, "money", account::clearing(purchase.bank_key),
               account::suspense(purchase.text), purchase.price});
  if (purchase.state == PurchaseState::charging) {
    confirm(purchase);
    answer_pay(purchase, view_reply(200, purchase));
    return;
  }
  begin_refund(purchase, "refund-" + purchase.text);
  move_to(purchase, PurchaseState::refunding);
}

void ReferenceLedger::begin_refund(Purchase& purchase, std::string key) {
  purchase.refund_key = std::move(key);
  purchase.sends = 0;
  purchase.not_after_us = 0;
  purchase.call_due_us = now_us_;
}

// REQUIRES: CHARGING or ABANDONING.
void ReferenceLedger::declined(Purchase& purchase) {
  answer_pay(purchase, refusal(402, "declined"));
  if (purchase.state == PurchaseState::abandoning) {
    move_to(purchase, PurchaseState::cancelled);
  } else if (purchase.attempt < lottery::kMaxPayAttempts) {
    purchase.expires_at_us = now_us_ + purchase.hold_left_us;
    move_to(purchase, PurchaseState::held);
  } else {
    release(purchase, PurchaseState::failed, "void");
    tell(purchase, "failed");
  }
}

// REQUIRES: REFUNDING.
void ReferenceLedger::refunded(Purchase& purchase) {
  books_.post({"refund:" + purchase.refund_key, "money", account::suspense(purchase.text),
               account::clearing(purchase.refund_key), purchase.price});
  move_to(purchase, PurchaseState::refunded);
  answer_pay(purchase, refusal(409, "refunded"));
  tell(purchase, "refunded");
}

Reply ReferenceLedger::run(const lottery::RecordCharge& command) {
  Purchase* const purchase = find_at_bank(command.purchase);
  if (purchase == nullptr || purchase->bank_key != command.bank_key) {
    return refusal(404, "not_found");
  }
  if (command.outcome != "captured" && command.outcome != "declined") {
    return refusal(400, "bad_request");
  }
  if (purchase->state == PurchaseState::charging || purchase->state == PurchaseState::abandoning) {
    command.outcome == "captured" ? captured(*purchase) : declined(*purchase);
  }
  return view_reply(200, *purchase);
}

Reply ReferenceLedger::run(const lottery::RecordRefund& command) {
  Purchase* const purchase = find_at_bank(command.purchase);
  if (purchase == nullptr || purchase->refund_key != command.refund_key) {
    return refusal(404, "not_found");
  }
  if (purchase->state == PurchaseState::refunding) {
    refunded(*purchase);
  }
  return view_reply(200, *purchase);
}

bool ReferenceLedger::settle_charge(const lottery::RecordSettlement& row) {
  const std::string capture = "capture:" + row.key;
  Purchase* const purchase = find_at_bank(row.purchase);
  if (books_.transfer(capture) == nullptr && purchase != nullptr && purchase->bank_key == row.key &&
      purchase->price == row.amount &&
      (purchase->state == PurchaseState::charging ||
       purchase->state == PurchaseState::abandoning)) {
    captured(*purchase);
  }
  const Transfer* const found = books_.transfer(capture);
  if (found == nullptr || found->amount != row.amount) {
    return false;
  }
  books_.post({"settle:" + row.key, "money", std::string(account::kSettled),
               account::clearing(row.key), row.amount});
  return true;
}

bool ReferenceLedger::settle_refund(const lottery::RecordSettlement& row) {
  const std::string refund = "refund:" + row.key;
  Purchase* const purchase = find_at_bank(row.purchase);
  if (books_.transfer(refund) == nullptr && purchase != nullptr &&
      purchase->refund_key == row.key && purchase->price == row.amount &&
      purchase->state == PurchaseState::refunding) {
    refunded(*purchase);
  }
  const Transfer* const found = books_.transfer(refund);
  if (found == nullptr || found->amount != row.amount) {
    return false;
  }
  books_.post({"settle:" + row.key, "money", account::clearing(row.key),
               std::string(account::kSettled), row.amount});
  return true;
}

bool ReferenceLedger::settle(const lottery::RecordSettlement& row) {
  return row.kind == "charge"   ? settle_charge(row)
         : row.kind == "refund" ? settle_refund(row)
         : row.kind == "payout" ? settle_payout(row)
                                : false;
}

void ReferenceLedger::credit_excess(const lottery::RecordSettlement& row) {
  const std::string id = "excess:" + std::to_string(row.sequence);
  if (books_.transfer(id) == nullptr) {
    const Purchase& purchase = *find(row.purchase);
    books_.post(
        {id, "money", std::string(account::kSettled), account::wallet(purchase.user), row.amount});
    tell(purchase, "charged_too_often");
  }
}

Reply ReferenceLedger::run(const lottery::RecordSettlement& command) {
  const bool first = books_.transfer("settle:" + command.key) == nullptr;
  const bool is_new = command.sequence > settled_sequence_;
  settled_sequence_ = std::max(settled_sequence_, command.sequence);
  if ((!first && !is_new) || (first && settle(command))) {
    return number_reply("settled", command.sequence);
  }
  const Purchase* const purchase = find(command.purchase);
  if (command.kind != "charge" || purchase == nullptr || purchase->price != command.amount ||
      !command.key.starts_with("charge-" + purchase->text + "-")) {
    return refusal(404, "unmatched");
  }
  credit_excess(command);
  return number_reply("settled", command.sequence);
}

Reply ReferenceLedger::run(const lottery::EndBankCalls& command) {
  if (command.sequence > settled_sequence_) {
    return refusal(409, "unsettled");
  }
  lottery::EndedCalls ended;
  for (const PurchaseId& id : std::set<PurchaseId>(open_)) {
    Purchase& purchase = purchases_.at(id);
    if (purchase.state == PurchaseState::held || !never_executed(purchase, command.as_of_us)) {
      continue;
    }
    if (purchase.state != PurchaseState::refunding) {
      ended.keys.push_back(purchase.bank_key);
      declined(purchase);
      continue;
    }
    ended.keys.push_back(purchase.refund_key);
    begin_refund(purchase, "refund-" + purchase.text + "-" + std::to_string(index_));
  }
  for (const PurchaseId& id : std::set<PurchaseId>(paying_)) {
    Payout& payout = payouts_.at(id);
    if (never_executed(payout, command.as_of_us)) {
      ended.keys.push_back("payout-" + payout.text);
      end_payout(payout, false);
    }
  }
  return {200, rpc::encode(ended)};
}

}  // namespace properties
