#include "system/lottery/rules/bank_lane.h"

#include <algorithm>
#include <utility>

#include "system/lottery/protocol/refusals.h"
#include "system/lottery/rules/schema.h"
#include "system/lottery/rules/stock.h"
#include "system/probe/invariant.h"
#include "system/probe/probe.h"

namespace lottery {
namespace {

BankCall call_of(const Purchase& purchase) {
  const bool refund = purchase.state == PurchaseState::refunding;
  BankCall call;
  call.kind = refund ? "refund" : "charge";
  call.purchase = purchase.id;
  call.key = refund ? purchase.refund_key : purchase.bank_key;
  call.amount = purchase.price;
  call.card = purchase.card;
  call.attempt = purchase.attempt;
  call.send = purchase.sends;
  call.not_after_us = purchase.not_after_us;
  invariant(!call.key.empty(), "each call of the bank has a key");
  invariant(call.attempt >= 1, "the bank is called only after a payment has begun");
  return call;
}

// By which calls are ordered.
CallPlace place_of(const Purchase& purchase) {
  return {purchase.call_due_us, purchase.entry, purchase.position};
}

bool awaits_charge(const Purchase& purchase) {
  return purchase.state == PurchaseState::charging || purchase.state == PurchaseState::abandoning;
}

}  // namespace

Reply BankLane::run(const LeaseBankCalls& command, const LogPoint& at) {
  const std::int64_t limit = std::clamp<std::int64_t>(command.limit, 1, kMaxCallsPerLease);
  std::vector<Purchase> purchases = purchases_.due_calls(at.now_us, limit);
  std::vector<Payout> payouts = payouts_.due(at.now_us, limit);
  BankCalls calls;
  auto purchase = purchases.begin();
  auto payout = payouts.begin();
  while (static_cast<std::int64_t>(calls.calls.size()) < limit &&
         (purchase != purchases.end() || payout != payouts.end())) {
    const bool pays_out = purchase == purchases.end() ||
                          (payout != payouts.end() && payout->place() < place_of(*purchase));
    calls.calls.push_back(pays_out ? payouts_.hand_out(*payout++, command, at)
                                   : hand_out(*purchase++, command, at));
  }
  invariant(std::ssize(calls.calls) <= limit, "a worker gets no more calls than it has asked for");
  return reply_with(200, calls);
}

BankCall BankLane::hand_out(Purchase& purchase, const LeaseBankCalls& lease, const LogPoint& at) {
  invariant(awaits_charge(purchase) != (purchase.state == PurchaseState::refunding),
            "the bank is called only for an open charge or refund");
  invariant(purchase.call_due_us <= at.now_us, "a call is not handed out while its lease lasts");
  probe::hit_if<"bank_lane.lease_ran_out_during_the_call">(purchase.sends > 0);
  if (purchase.sends == 0) {
    purchase.not_after_us = last_execution_us(lease, at);
  }
  purchase.sends += 1;
  purchase.call_due_us = at.now_us + bank_lease_us(purchase.sends);
  invariant(purchase.call_due_us > at.now_us, "a call that is handed out is leased");
  purchases_.save(purchase);
  return call_of(purchase);
}

std::optional<Purchase> BankLane::find_own(std::string_view id) {
  std::optional<Purchase> found = purchases_.find(id);
  return found && found->call_due_us != kNeverDue_us ? found : std::nullopt;
}

Reply BankLane::run(const RecordCharge& command, const LogPoint& at) {
  std::optional<Purchase> purchase = find_own(command.purchase);
  if (!purchase.has_value() || purchase->bank_key != command.bank_key) {
    probe::hit<"bank_lane.outcome_of_an_earlier_attempt">();
    return refuse(Refusal::not_found);
  }
  if (command.outcome == "captured") {
    probe::hit_if<"bank_lane.capture_told_again">(!awaits_charge(*purchase));
    captured(*purchase, at);
  } else if (command.outcome == "declined") {
    declined(*purchase, at);
  } else {
    return refuse(Refusal::bad_request);
  }
  return reply_with(200, view_of(*purchase));
}

void BankLane::captured(Purchase& purchase, const LogPoint& at) {
  if (purchase.state == PurchaseState::charging) {
    capture_money(purchase);
    probe::hit_if<"bank_lane.confirmed_after_the_hold_would_have_ended">(at.now_us >=
                                                                         purchase.hold_deadline_us);
    sale_.complete(purchase, at);
    complete_pay(purchase, reply_with(200, view_of(purchase)));
  } else if (purchase.state == PurchaseState::abandoning) {
    probe::hit<"bank_lane.captured_after_it_was_given_up">();
    capture_money(purchase);
    purchase.state = PurchaseState::refunding;
    start_refund(purchase, "refund-" + purchase.id, at);
  }
}

void BankLane::start_refund(Purchase& purchase, std::string key, const LogPoint& at) {
  invariant(purchase.state == PurchaseState::refunding,
            "only a purchase that is being refunded gets a refund");
  invariant(key != purchase.bank_key, "a refund has another key than its charge");
  purchase.refund_key = std::move(key);
  purchase.sends = 0;
  purchase.not_after_us = 0;
  purchase.call_due_us = at.now_us;
  purchases_.save(purchase);
}

void BankLane::capture_money(const Purchase& purchase) {
  invariant(awaits_charge(purchase), "money is captured only for an open charge");
  books_.post(Ledger::money, {"capture:" + purchase.bank_key, clearing_account(purchase.bank_key),
                              suspense_account(purchase.id), purchase.price});
}

void BankLane::declined(Purchase& purchase, const LogPoint& at) {
  if (purchase.state == PurchaseState::abandoning) {
    probe::hit<"bank_lane.declined_after_it_was_given_up">();
    purchase.state = PurchaseState::cancelled;
  } else if (purchase.state != PurchaseState::charging) {
    probe::hit<"bank_lane.decline_told_again">();
    return;
  } else if (purchase.attempt < kMaxPayAttempts) {
    const std::int64_t left_us = purchase.hold_deadline_us - purchase.charging_since_us;
    probe::hit_if<"bank_lane.charging_stopped_the_clock_of_the_hold">(at.now_us >=
                                                                      purchase.hold_deadline_us);
    invariant(left_us > 0, "a hold had time left when its payment began");
    purchase.hold_deadline_us = at.now_us + left_us;
    purchase.state = PurchaseState::held;
  } else {
    books_.resolve(hold_transfer(purchase.id), Resolution::voided);
    purchase.state = PurchaseState::failed;
    probe::hit<"bank_lane.attempts_used_up">();
  }
  purchases_.save(purchase);
  invariant(!awaits_charge(purchase), "a declined charge is not sent again");
  complete_pay(purchase, refuse(Refusal::declined));
  if (purchase.state == PurchaseState::failed) {
    tell(purchase, "failed");
  }
}

void BankLane::complete_pay(const Purchase& purchase, const Reply& reply) {
  invariant(!purchase.pay_key.empty(), "the outcome of a payment belongs to a request");
  keys_.complete(purchase.user, purchase.pay_key, reply);
}

void BankLane::tell(const Purchase& purchase, std::string_view kind) {
  outbox_.append("user:" + purchase.user, kind, rpc::encode(view_of(purchase)));
}

Reply BankLane::run(const RecordRefund& command) {
  std::optional<Purchase> purchase = find_own(command.purchase);
  if (!purchase.has_value() || purchase->refund_key != command.refund_key) {
    return refuse(Refusal::not_found);
  }
  refunded(*purchase);
  return reply_with(200, view_of(*purchase));
}

void BankLane::refunded(Purchase& purchase) {
  if (purchase.state != PurchaseState::refunding) {
    probe::hit<"bank_lane.refund_told_again">();
    return;
  }
  invariant(purchase.first_ticket == 0, "a purchase that was given up has no tickets");
  books_.post(Ledger::money, {"refund:" + purchase.refund_key, suspense_account(purchase.id),
                              clearing_account(purchase.refund_key), purchase.price});
  purchase.state = PurchaseState::refunded;
  purchases_.save(purchase);
  complete_pay(purchase, refuse(Refusal::refunded));
  tell(purchase, "refunded");
}

Reply BankLane::run(const RecordSettlement& command, const LogPoint& at) {
  const bool settled = books_.amount_of("settle:" + command.key).has_value();
  const bool new_row = command.sequence > read_meta(database_, "settled_sequence");
  probe::hit_if<"bank_lane.settled_twice">(settled && !new_row);
  if (!settled || new_row) {
    record_settled(database_, command.sequence);
    const bool matched = (!settled && command.kind == "charge" && settle_charge(command, at)) ||
                         (!settled && command.kind == "refund" && settle_refund(command)) ||
                         (!settled && command.kind == "payout" && payouts_.settle(command)) ||
                         give_back(command);
    if (!matched) {
      probe::hit<"bank_lane.settlement_matches_nothing">();
      return refuse(Refusal::unmatched);
    }
  }
  return reply_count("settled", command.sequence);
}

// When the bank's answer was lost, the settlement file may be the first report of a capture.
bool BankLane::settle_charge(const RecordSettlement& row, const LogPoint& at) {
  const std::string capture = "capture:" + row.key;
  std::optional<std::int64_t> amount = books_.amount_of(capture);
  if (!amount.has_value()) {
    std::optional<Purchase> purchase = find_own(row.purchase);
    if (!purchase.has_value() || purchase->bank_key != row.key || !awaits_charge(*purchase) ||
        purchase->price != row.amount) {
      return false;
    }
    probe::hit<"bank_lane.capture_found_by_settlement">();
    captured(*purchase, at);
    amount = books_.amount_of(capture);
  }
  if (amount != row.amount) {
    return false;
  }
  books_.post(Ledger::money, {"settle:" + row.key, std::string(kSettledAccount),
                              clearing_account(row.key), row.amount});
  return true;
}

// The bank took money that it had no reason to take: once more under a key that it had forgotten,
// or under one that was given up.
bool BankLane::give_back(const RecordSettlement& row) {
  const std::optional<Purchase> purchase = purchases_.find(row.purchase);
  if (row.kind != "charge" || !purchase.has_value() || purchase->price != row.amount ||
      !row.key.starts_with("charge-" + purchase->id + "-")) {
    return false;
  }
  const std::string transfer = "excess:" + std::to_string(row.sequence);
  if (!books_.amount_of(transfer).has_value()) {
    probe::hit<"bank_lane.bank_charged_too_often">();
    books_.post(Ledger::money, {transfer, std::string(kSettledAccount),
                                wallet_account(purchase->user), row.amount});
    tell(*purchase, "charged_too_often");
  }
  return true;
}

std::int64_t BankLane::first_not_after_us() {
  const std::int64_t first = purchases_.first_not_after_us();
  const std::int64_t other = payouts_.first_not_after_us();
  return first == 0 || other == 0 ? std::max(first, other) : std::min(first, other);
}

// The bank cannot execute these calls any more, and its file has no row of them: they never
// happened.
Reply BankLane::run(const EndBankCalls& command, const LogPoint& at) {
  if (command.sequence > read_meta(database_, "settled_sequence")) {
    return refuse(Refusal::unsettled);
  }
  EndedCalls ended;
  for (Purchase& purchase : purchases_.unanswered(command.as_of_us)) {
    invariant(purchase.sends > 0, "only a call that was sent can be unanswered");
    invariant(purchase.not_after_us <= command.as_of_us,
              "a call is given up only when the bank can no longer execute it");
    if (purchase.state == PurchaseState::refunding) {
      probe::hit<"bank_lane.refund_never_executed">();
      ended.keys.push_back(purchase.refund_key);
      start_refund(purchase, "refund-" + purchase.id + "-" + std::to_string(at.index), at);
    } else {
      probe::hit<"bank_lane.charge_never_executed">();
      ended.keys.push_back(purchase.bank_key);
      declined(purchase, at);
    }
  }
  for (std::string& key : payouts_.end_unanswered(command.as_of_us)) {
    ended.keys.push_back(std::move(key));
  }
  return reply_with(200, ended);
}

bool BankLane::settle_refund(const RecordSettlement& row) {
  const std::string refund = "refund:" + row.key;
  std::optional<std::int64_t> amount = books_.amount_of(refund);
  if (!amount.has_value()) {
    std::optional<Purchase> purchase = find_own(row.purchase);
    if (!purchase.has_value() || purchase->state != PurchaseState::refunding ||
        purchase->refund_key != row.key || purchase->price != row.amount) {
      return false;
    }
    probe::hit<"bank_lane.refund_found_by_settlement">();
    refunded(*purchase);
    amount = books_.amount_of(refund);
  }
  if (amount != row.amount) {
    return false;
  }
  books_.post(Ledger::money, {"settle:" + row.key, clearing_account(row.key),
                              std::string(kSettledAccount), row.amount});
  return true;
}

}  // namespace lottery
