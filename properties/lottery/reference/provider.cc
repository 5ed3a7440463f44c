// What a payment provider's answers and events do to purchases and payouts, in the reference
// (docs/lottery/ledger-payments.md).
#include <algorithm>

#include "properties/lottery/reference/ledger.h"
#include "system/rpc/codec.h"

namespace properties {
namespace {

using lottery::Reply;

bool is_allowed(const lottery::RecordPayment& fact, const std::string& kind) {
  const bool is_named = !fact.object.empty();
  const bool has_all = fact.state == "open" ? is_named
                       : fact.state == "succeeded"
                           ? is_named && (kind != "charge" || !fact.intent.empty())
                       : fact.state == "failed" ? is_named || kind != "refund"
                                                : fact.state == "disputed" && kind == "refund";
  return has_all && std::max(fact.object.size(), fact.intent.size()) <= 255 &&
         fact.url.size() <= 4096;
}

}  // namespace

Reply ReferenceLedger::run(const lottery::UseProvider& command) {
  for (const std::int64_t time_us : {command.confirm_within_us, command.keys_kept_us}) {
    if (time_us <= 0 || time_us > 1'000'000'000'000'000) {
      return refusal(400, "bad_request");
    }
  }
  provider_ = {provider_.since_us > 0 ? provider_.since_us : now_us_, command.confirm_within_us,
               command.keys_kept_us, provider_.cursor};
  return {200, rpc::encode(provider_)};
}

std::int64_t ReferenceLedger::begin_payment(const std::string& key, std::string kind,
                                            PurchaseId place) {
  if (provider_.since_us == 0) {
    return now_us_;
  }
  const std::int64_t until_us = kind == "charge" ? now_us_ + provider_.confirm_within_us : 0;
  payments_[key] = {std::move(kind), place, now_us_, until_us, now_us_};
  open_payments_.insert(key);
  return INT64_MAX;
}

Payment* ReferenceLedger::find_payment(const std::string& key, std::int64_t since_us) {
  const auto found = payments_.find(key);
  return found == payments_.end() || found->second.since_us != since_us ? nullptr : &found->second;
}

lottery::PaymentView ReferenceLedger::payment_view(const std::string& key,
                                                   std::int64_t now_us) const {
  const Payment& payment = payments_.at(key);
  lottery::PaymentView view{key,
                            payment.since_us,
                            payment.kind,
                            "",
                            0,
                            "",
                            payment.state,
                            payment.object,
                            payment.intent,
                            payment.url,
                            payment.sends,
                            !payment.is_over()};
  if (payment.kind == "payout") {
    const Payout& payout = payouts_.at(payment.place);
    view.reference = payout.text;
    view.amount = payout.amount;
    view.card = payout.account;
    view.user = payout.user;
    view.is_wanted = view.is_wanted && (payment.sends == 0 || now_us < payment.until_us);
    return view;
  }
  const Purchase& purchase = purchases_.at(payment.place);
  view.reference = purchase.text;
  view.amount = purchase.price;
  view.card = purchase.card;
  if (payment.kind == "charge") {
    view.is_wanted =
        view.is_wanted && purchase.state == PurchaseState::charging && now_us < payment.until_us;
  }
  return view;
}

void ReferenceLedger::end_payment(const std::string& key, std::string state) {
  Payment& payment = payments_.at(key);
  payment.state = std::move(state);
  payment.url = "";
  payment.due_us = 0;
  open_payments_.erase(key);
}

Reply ReferenceLedger::run(const lottery::LeasePayments& command) {
  std::vector<std::pair<std::int64_t, std::string>> due;
  for (const std::string& key : open_payments_) {
    if (payments_.at(key).due_us <= now_us_ && house_rules().restored_us == 0) {
      due.emplace_back(payments_.at(key).due_us, key);
    }
  }
  std::ranges::sort(due);
  due.resize(std::min<std::size_t>(due.size(), std::clamp<std::int64_t>(command.limit, 1, 100)));
  lottery::PaymentViews answer;
  for (const auto& [when, key] : due) {
    Payment& payment = payments_.at(key);
    if (++payment.sends == 1 && payment.kind == "payout") {
      payment.until_us = now_us_ + provider_.keys_kept_us / 2;
    }
    const lottery::PaymentView view = payment_view(key);
    const bool is_charge = payment.kind == "charge";
    if (is_charge && payment.state == "NEW" && !view.is_wanted) {
      charge_failed(key);
      continue;
    }
    payment.due_us = now_us_ + std::clamp<std::int64_t>((now_us_ - payment.since_us) / 10,
                                                        10'000'000, 600'000'000);
    if (is_charge && view.is_wanted && payment.until_us < payment.due_us) {
      payment.due_us = payment.until_us;
    }
    answer.payments.push_back(view);
  }
  return {200, rpc::encode(answer)};
}

Reply ReferenceLedger::run(const lottery::RecordPayment& command) {
  const Payment* const payment = find_payment(command.payment, command.since_us);
  if (payment == nullptr) {
    return refusal(404, "not_found");
  }
  if (!is_allowed(command, payment->kind)) {
    return refusal(400, "bad_request");
  }
  take_fact(command);
  return {200, rpc::encode(payment_view(command.payment))};
}

void ReferenceLedger::take_fact(const lottery::RecordPayment& fact) {
  Payment& payment = payments_.at(fact.payment);
  if (payment.kind == "refund") {
    refund_told(fact);
  } else if (payment.is_over()) {
    return;
  } else if (payment.kind == "payout") {
    if (fact.state != "open") {
      payment.object = fact.object;
      end_payment(fact.payment, fact.state == "succeeded" ? "SUCCEEDED" : "FAILED");
      end_payout(payouts_.at(payment.place), fact.state == "succeeded");
    }
  } else if (fact.state == "succeeded") {
    charge_succeeded(fact);
  } else if (fact.state == "failed") {
    if (fact.object == payment.object) {
      charge_failed(fact.payment);
    }
  } else if (payment.state == "NEW" || fact.object == payment.object) {
    payment.state = "OPEN";
    payment.object = fact.object;
    payment.url = fact.url;
  }
}

void ReferenceLedger::charge_succeeded(const lottery::RecordPayment& fact) {
  Payment& payment = payments_.at(fact.payment);
  payment.object = payment.state == "NEW" ? fact.object : payment.object;
  payment.intent = fact.intent;
  end_payment(fact.payment, "SUCCEEDED");
  Purchase& purchase = purchases_.at(payment.place);
  captured(purchase);
  if (purchase.state == PurchaseState::refunding) {
    refund_by_provider(purchase);
  }
}

void ReferenceLedger::charge_failed(const std::string& key) {
  end_payment(key, "FAILED");
  const Payment& payment = payments_.at(key);
  Purchase& purchase = purchases_.at(payment.place);
  if (purchase.state == PurchaseState::abandoning || now_us_ < payment.until_us) {
    declined(purchase);
    return;
  }
  release(purchase, PurchaseState::abandoning, "void");
  move_to(purchase, PurchaseState::cancelled);
  answer_pay(purchase, refusal(409, "expired"));
}

void ReferenceLedger::refund_by_provider(Purchase& purchase) {
  purchase.refund_key = "refund-" + purchase.text;
  purchase.call_due_us = begin_payment(purchase.refund_key, "refund", purchase.id);
  payments_.at(purchase.refund_key).intent = payments_.at(purchase.bank_key).intent;
}

void ReferenceLedger::refund_told(const lottery::RecordPayment& fact) {
  const std::string& key = fact.payment;
  Payment& payment = payments_.at(key);
  Purchase& purchase = purchases_.at(payment.place);
  const bool is_disputed = fact.state == "disputed";
  if (payment.state != "NEW" && (is_disputed || fact.object != payment.object)) {
    return;
  }
  if (payment.state == "NEW" && !is_disputed) {
    payment.state = "OPEN";
    payment.object = fact.object;
  }
  if (fact.state != "open" && !payment.is_over()) {
    end_payment(key, is_disputed ? "DISPUTED" : "SUCCEEDED");
    books_.post({"refund:" + key, "money", account::suspense(purchase.text),
                 is_disputed ? "DISPUTES" : account::clearing(key), purchase.price});
    if (purchase.state != PurchaseState::confirmed) {
      move_to(purchase, PurchaseState::refunded);
      answer_pay(purchase, refusal(409, "refunded"));
    }
    tell(purchase, "refunded");
  }
  if (fact.state == "failed" && payment.state == "SUCCEEDED") {
    payment.state = "FAILED";
    books_.post({"unrefund:" + key, "money", account::clearing(key), account::wallet(purchase.user),
                 purchase.price});
    tell(purchase, "credited");
  }
}

TableRows ReferenceLedger::provider_rows(std::string_view table) const {
  using std::to_string;
  TableRows rows;
  if (table == "provider" && provider_.since_us > 0) {
    rows.push_back({to_string(provider_.since_us), to_string(provider_.confirm_within_us),
                    to_string(provider_.keys_kept_us), provider_.cursor});
  } else if (table == "payments") {
    for (const auto& [key, it] : payments_) {
      const std::string reference = (it.kind == "payout" ? "w" : "p") + it.place.text().substr(1);
      rows.push_back({key, to_string(it.since_us), reference, it.state, it.object, it.intent,
                      it.url, to_string(it.until_us), to_string(it.due_us), to_string(it.sends)});
    }
  } else if (table == "disputes") {
    for (const auto& [id, it] : disputes_) {
      rows.push_back({id, it.purchase, it.user, to_string(it.amount), it.state, it.decision});
    }
  } else if (table == "strays") {
    for (const auto& [id, row] : strays_) {
      rows.push_back(row);
    }
  }
  return rows;
}

}  // namespace properties
