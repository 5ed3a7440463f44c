#include "system/lottery/rules/provider_lane.h"

#include <algorithm>

#include "system/lottery/protocol/refusals.h"
#include "system/lottery/rules/stock.h"
#include "system/probe/invariant.h"
#include "system/probe/probe.h"

namespace lottery {
namespace {

bool is_sound(const RecordPayment& fact, std::string_view kind) {
  if (fact.object.size() > kMaxIdBytes || fact.intent.size() > kMaxIdBytes ||
      fact.url.size() > kMaxUrlBytes) {
    return false;
  }
  if (fact.state == "disputed") {
    return kind == "refund";
  }
  if (fact.state == "failed") {
    return kind != "refund" || !fact.object.empty();
  }
  return (fact.state == "open" || fact.state == "succeeded") && !fact.object.empty() &&
         (fact.state == "open" || kind != "charge" || !fact.intent.empty());
}

}  // namespace

PaymentView view_of(const Payment& payment, const Purchase* purchase, const Payout* payout,
                    std::int64_t now_us) {
  invariant(implies(purchase == nullptr, payout != nullptr),
            "a payment is for a purchase or a payout");
  const bool is_given_up = payment.kind() == "charge" && purchase != nullptr &&
                           purchase->state != PurchaseState::charging;
  PaymentView view;
  view.payment = payment.key;
  view.since_us = payment.since_us;
  view.kind = payment.kind();
  view.reference = payment.reference;
  view.amount = purchase != nullptr ? purchase->price : payout->amount;
  view.card = purchase != nullptr ? purchase->card : payout->account;
  view.state = payment.state;
  view.object = payment.object;
  view.intent = payment.intent;
  view.url = payment.url;
  view.sends = payment.sends;
  view.user = purchase != nullptr ? "" : payout->user;
  view.is_wanted =
      payment.is_open() && !is_given_up && (payment.until_us == 0 || now_us < payment.until_us);
  return view;
}

PaymentView ProviderLane::view(const Payment& payment, std::int64_t now_us) {
  if (payment.kind() == "payout") {
    const Payout payout = payouts_.get(payment.reference);
    return view_of(payment, nullptr, &payout, now_us);
  }
  const Purchase purchase = purchase_of(payment);
  return view_of(payment, &purchase, nullptr, now_us);
}

Purchase ProviderLane::purchase_of(const Payment& payment) {
  std::optional<Purchase> purchase = purchases_.find(payment.reference);
  if (!purchase) {
    throw store::Error(SQLITE_CORRUPT, "purchase " + payment.reference + " is missing");
  }
  return std::move(*purchase);
}

std::optional<Payment> ProviderLane::find(std::string_view key, std::int64_t since_us) {
  std::optional<Payment> payment = payments_.find(key);
  return payment && payment->since_us == since_us ? payment : std::nullopt;
}

std::vector<Payment> ProviderLane::due(std::int64_t now_us, std::int64_t limit) {
  std::vector<Payment> found = payments_.due(now_us, limit);
  return found.empty() || conduct_.rules().restored_us == 0 ? found : std::vector<Payment>();
}

Reply ProviderLane::run(const UseProvider& command, const LogPoint& at) {
  if (std::min(command.confirm_within_us, command.keys_kept_us) < 1 ||
      std::max(command.confirm_within_us, command.keys_kept_us) > kMaxHoldTtl_us) {
    return refuse(Refusal::bad_request);
  }
  ProviderView provider = payments_.provider();
  provider.since_us = provider.since_us == 0 ? at.now_us : provider.since_us;
  provider.confirm_within_us = command.confirm_within_us;
  provider.keys_kept_us = command.keys_kept_us;
  payments_.save(provider);
  return reply_with(200, provider);
}

Reply ProviderLane::run(const LeasePayments& command, const LogPoint& at) {
  const std::int64_t limit = std::clamp<std::int64_t>(command.limit, 1, kMaxCallsPerLease);
  PaymentViews leased;
  for (Payment& payment : due(at.now_us, limit)) {
    invariant(payment.is_open(), "only open payments are handed out");
    invariant(payment.due_us <= at.now_us, "a payment is not handed out before it is due");
    if (payment.kind() == "payout" && payment.sends == 0) {
      payment.until_us = at.now_us + payments_.provider().keys_kept_us / 2;
    }
    payment.sends += 1;
    PaymentView call = view(payment, at.now_us);
    // Without a stored id nothing can be charged, so the provider need not be asked.
    if (call.kind == "charge" && !call.is_wanted && payment.object.empty()) {
      probe::hit<"provider_lane.given_up_before_an_id_was_stored">();
      end_unpaid(payment, at);
      continue;
    }
    const std::int64_t age_us = at.now_us - payment.since_us;
    payment.due_us = at.now_us + std::clamp(age_us / 10, kLookAgainLeast_us, kLookAgainMost_us);
    if (call.kind == "charge" && call.is_wanted) {
      payment.due_us = std::min(payment.due_us, payment.until_us);
    }
    payments_.save(payment);
    leased.payments.push_back(std::move(call));
  }
  invariant(std::ssize(leased.payments) <= limit,
            "a cashier gets no more payments than it has asked for");
  return reply_with(200, leased);
}

Reply ProviderLane::run(const RecordPayment& command, const LogPoint& at) {
  std::optional<Payment> payment = find(command.payment, command.since_us);
  if (!payment) {
    return refuse(Refusal::not_found);
  }
  if (!is_sound(command, payment->kind())) {
    return refuse(Refusal::bad_request);
  }
  probe::hit_if<"provider_lane.told_after_the_end">(!payment->is_open());
  take(*payment, command, at);
  return reply_with(200, view(*payment, at.now_us));
}

void ProviderLane::take(Payment& payment, const RecordPayment& fact, const LogPoint& at) {
  if (payment.kind() == "refund") {
    take_refund(payment, fact);
  } else if (payment.is_open() && payment.kind() == "charge") {
    take_charge(payment, fact, at);
  } else if (payment.is_open() && fact.state != "open") {
    const bool is_paid = fact.state == "succeeded";
    payment.object = fact.object;
    payment.end(is_paid ? "SUCCEEDED" : "FAILED");
    payments_.save(payment);
    Payout payout = payouts_.get(payment.reference);
    payouts_.end(payout, is_paid);
  }
}

// The intent of a provider's page has another id than the page, so a success counts under any id.
void ProviderLane::take_charge(Payment& payment, const RecordPayment& fact, const LogPoint& at) {
  invariant(payment.is_open(), "a charge that has ended stays as it is");
  if (payment.object.empty() && fact.state != "failed") {
    payment.object = fact.object;
    payment.state = "OPEN";
  }
  if (fact.state == "succeeded") {
    payment.intent = fact.intent;
    payment.end("SUCCEEDED");
    payments_.save(payment);
    Purchase purchase = purchase_of(payment);
    probe::hit_if<"provider_lane.paid_after_the_deadline">(at.now_us >= payment.until_us);
    invariant(!payment.intent.empty(),
              "a charge that has succeeded can be found again for a refund");
    invariant(purchase.bank_key == payment.key, "only the latest charge of a purchase is open");
    steps_.captured(purchase, at);
    if (purchase.state == PurchaseState::refunding) {
      begin_refund(purchase, payment, at);
    }
  } else if (fact.object != payment.object) {
    probe::hit<"provider_lane.another_id_was_stored">();
  } else if (fact.state == "failed") {
    end_unpaid(payment, at);
  } else {
    payment.url = fact.url;
    payments_.save(payment);
  }
}

// A customer who has walked away gets no further attempt.
void ProviderLane::end_unpaid(Payment& payment, const LogPoint& at) {
  invariant(payment.is_open(), "a charge fails once, and never after it has succeeded");
  invariant(payment.kind() == "charge", "only a charge ends unpaid");
  payment.end("FAILED");
  payments_.save(payment);
  Purchase purchase = purchase_of(payment);
  if (purchase.state == PurchaseState::charging && at.now_us >= payment.until_us) {
    probe::hit<"provider_lane.customer_ran_out_of_time">();
    books_.resolve(hold_transfer(purchase.id), Resolution::voided);
    purchase.state = PurchaseState::cancelled;
    purchases_.save(purchase);
    steps_.complete_pay(purchase, refuse(Refusal::expired));
  } else {
    steps_.declined(purchase, at);
  }
}

void ProviderLane::begin_refund(Purchase& purchase, const Payment& charge, const LogPoint& at) {
  invariant(charge.state == "SUCCEEDED", "only what was charged is refunded");
  invariant(charge.reference == purchase.id, "a refund is of the purchase's own charge");
  purchase.refund_key = "refund-" + purchase.id;
  purchase.call_due_us = kNeverDue_us;
  purchases_.save(purchase);
  Payment refund{purchase.refund_key, at.now_us, purchase.id};
  refund.intent = charge.intent;
  refund.due_us = at.now_us;
  payments_.save(refund);
}

// A refund may fail after it has succeeded, and the two may be told in the other order.
void ProviderLane::take_refund(Payment& payment, const RecordPayment& fact) {
  if (payment.state == "NEW" && fact.state != "disputed") {
    payment.object = fact.object;
    payment.state = "OPEN";
  }
  const bool is_disputed = payment.state == "NEW";
  const bool ends = is_disputed || (fact.object == payment.object && fact.state != "open" &&
                                    fact.state != "disputed");
  Purchase purchase = purchase_of(payment);
  if (ends && payment.is_open()) {
    probe::hit_if<"provider_lane.refund_met_a_lost_dispute">(is_disputed);
    payment.end(is_disputed ? "DISPUTED" : "SUCCEEDED");
    invariant(payment.key == purchase.refund_key, "a purchase has one refund at the provider");
    books_.post(Ledger::money,
                {"refund:" + payment.key, suspense_account(purchase.id),
                 is_disputed ? std::string(kDisputesAccount) : clearing_account(payment.key),
                 purchase.price});
    if (purchase.state == PurchaseState::refunding) {
      purchase.state = PurchaseState::refunded;
      purchases_.save(purchase);
      steps_.complete_pay(purchase, refuse(Refusal::refunded));
    }
    steps_.tell(purchase, "refunded");
  }
  if (ends && fact.state == "failed" && payment.state == "SUCCEEDED") {
    probe::hit<"provider_lane.refund_failed">();
    payment.end("FAILED");
    books_.post(Ledger::money, {"unrefund:" + payment.key, clearing_account(payment.key),
                                wallet_account(purchase.user), purchase.price});
    steps_.tell(purchase, "credited");
  }
  payments_.save(payment);
}

Reply ProviderLane::run(const RecordDispute& command) {
  const std::optional<Payment> payment = find(command.payment, command.since_us);
  if (!payment || payment->kind() != "charge") {
    return refuse(Refusal::not_found);
  }
  const bool is_state =
      command.state == "open" || command.state == "won" || command.state == "lost";
  if (!is_state || command.dispute.empty() || command.dispute.size() > kMaxIdBytes ||
      command.amount < 0) {
    return refuse(Refusal::bad_request);
  }
  return reply_with(200, disputes_.note(command, purchase_of(*payment)));
}

Reply ProviderLane::run(const RefundPurchase& command, const LogPoint& at) {
  if (!is_signed(command.staff, command.reason)) {
    return refuse(Refusal::bad_request);
  }
  std::optional<Purchase> purchase = purchases_.find(command.purchase);
  if (!purchase) {
    return refuse(Refusal::not_found);
  }
  if (purchase->state != PurchaseState::confirmed || purchase->price == 0) {
    return refuse(Refusal::not_refundable);
  }
  const std::string transfer = goodwill_transfer(purchase->id);
  if (!books_.amount_of(transfer)) {
    const std::optional<Payment> charge = payments_.find(purchase->bank_key);
    const bool is_by_card = charge && charge->state == "SUCCEEDED";
    books_.post(Ledger::money,
                {transfer, std::string(kCapitalAccount),
                 is_by_card ? suspense_account(purchase->id) : wallet_account(purchase->user),
                 purchase->price});
    if (is_by_card) {
      begin_refund(*purchase, *charge, at);
    } else {
      probe::hit<"provider_lane.refunded_to_the_balance">();
      steps_.tell(*purchase, "credited");
    }
  }
  return reply_with(200, view_of(*purchase));
}

Reply ProviderLane::run(const ReturnPayout& command, const LogPoint& at) {
  if (!is_signed(command.staff, command.reason)) {
    return refuse(Refusal::bad_request);
  }
  std::optional<Payment> payment = payments_.find("payout-" + command.payout);
  if (!payment) {
    return refuse(Refusal::not_found);
  }
  if (payment->is_open() &&
      (payment->sends == 0 ||
       at.now_us < payment->until_us + payments_.provider().keys_kept_us / 2)) {
    return refuse(Refusal::payment_in_progress);
  }
  probe::hit_if<"provider_lane.payout_returned_by_staff">(payment->is_open());
  take(*payment, {payment->key, payment->since_us, "failed"}, at);
  return reply_with(200, view(*payment, at.now_us));
}

}  // namespace lottery
