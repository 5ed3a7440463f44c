// The provider's list of what has moved, disputes, and what staff do with money, in the reference
// (docs/lottery/ledger-payments.md).
#include <algorithm>

#include "properties/lottery/reference/ledger.h"
#include "system/rpc/codec.h"

namespace properties {
namespace {

template <class Command>
bool lacks_who_or_why(const Command& command) {
  return std::min(command.staff.size(), command.reason.size()) == 0 ||
         std::max(command.staff.size(), command.reason.size()) > 200;
}

void post_if_new(ReferenceBooks& books, const std::string& id, const std::string& debit,
                 const std::string& credit, std::int64_t amount) {
  if (books.transfer(id) == nullptr) {
    books.post({id, "money", debit, credit, amount});
  }
}

}  // namespace

const lottery::DisputeView& ReferenceLedger::note_dispute(const Payment& charge,
                                                          const std::string& id,
                                                          std::int64_t amount,
                                                          const std::string& state) {
  const Purchase& purchase = purchases_.at(charge.place);
  const auto [known, is_new] = disputes_.try_emplace(
      id, lottery::DisputeView{id, purchase.text, purchase.user, amount, state, ""});
  if (is_new) {
    tell(purchase, "disputed");
  } else if (known->second.state == "open") {
    known->second.state = state;
  }
  return known->second;
}

lottery::Reply ReferenceLedger::run(const lottery::RecordDispute& command) {
  const Payment* const charge = find_payment(command.payment, command.since_us);
  if (charge == nullptr || charge->kind != "charge") {
    return refusal(404, "not_found");
  }
  if (command.dispute.empty() || command.dispute.size() > 255 || command.amount < 0 ||
      (command.state != "open" && command.state != "won" && command.state != "lost")) {
    return refusal(400, "bad_request");
  }
  return {200, rpc::encode(note_dispute(*charge, command.dispute, command.amount, command.state))};
}

bool ReferenceLedger::movement_fits(const lottery::RecordMovement& row) {
  const Payment* const payment = find_payment(row.payment, row.since_us);
  if (payment == nullptr || row.object.empty()) {
    return false;
  }
  const std::string settled(account::kSettled);
  const std::string clearing = account::clearing(row.payment);
  const auto is = [&](std::string_view kind, std::string_view of) {
    return row.kind == kind && payment->kind == of;
  };
  const auto says = [&](const char* state) {
    take_fact({row.payment, row.since_us, state, row.object, row.object});
  };
  if (is("dispute", "charge")) {
    note_dispute(*payment, row.object, row.amount, "open");
    post_if_new(books_, "moved:" + row.movement, "DISPUTES", settled, row.amount);
    return true;
  }
  if (is("dispute_reversal", "charge")) {
    note_dispute(*payment, row.object, row.amount, "won");
    post_if_new(books_, "moved:" + row.movement, settled, "DISPUTES", row.amount);
    return true;
  }
  if (row.amount != payment_view(row.payment).amount) {
    return false;
  }
  bool fits = false;
  if (is("charge", "charge") || is("payout", "payout")) {
    says("succeeded");
    fits = payment->state == "SUCCEEDED" &&
           row.object == (row.kind == "charge" ? payment->intent : payment->object);
  } else if (is("refund", "refund") || is("refund_failure", "refund")) {
    says(row.kind == "refund" ? "open" : "failed");
    fits = row.object == payment->object;
  }
  if (fits && (row.kind == "refund" || row.kind == "payout")) {
    post_if_new(books_, "settle:" + row.payment, clearing, settled, row.amount);
  } else if (fits) {
    post_if_new(books_, (row.kind == "charge" ? "settle:" : "settle:failed-") + row.payment,
                settled, clearing, row.amount);
  }
  return fits;
}

// It moves nothing, is on record as a stray, or has the transfer that movement_fits() posts for it.
bool ReferenceLedger::has_booked(const lottery::RecordMovement& row) const {
  if (row.kind == "other" || row.amount == 0 || strays_.contains(row.movement) ||
      sessions_.all().contains("settled/" + row.movement)) {
    return true;
  }
  if (row.kind.starts_with("dispute")) {
    return books_.transfer("moved:" + row.movement) != nullptr;
  }
  const auto found = payments_.find(row.payment);
  if (found == payments_.end() || found->second.since_us != row.since_us) {
    return false;
  }
  const Payment& payment = found->second;
  if (row.kind == "refund_failure" && payment.kind == "refund") {
    return row.object == payment.object &&
           books_.transfer("settle:failed-" + row.payment) != nullptr;
  }
  return row.kind == payment.kind &&
         row.object == (row.kind == "charge" ? payment.intent : payment.object) &&
         books_.transfer("settle:" + row.payment) != nullptr;
}

lottery::Reply ReferenceLedger::run(const lottery::RecordMovement& row) {
  constexpr std::int64_t kMost = 1'000'000'000'000'000;
  if (row.movement.empty() || std::max(row.movement.size(), row.object.size()) > 255 ||
      row.amount < 0 || std::max(row.amount, row.fee) > kMost || row.fee < -kMost) {
    return refusal(400, "bad_request");
  }
  if (provider_.since_us == 0 || row.after != provider_.cursor) {
    return refusal(409, "conflict");
  }
  provider_.cursor = row.movement;
  if (row.kind == "other") {
    return number_reply("settled", 0);
  }
  if (!movement_fits(row)) {
    keep_stray({row.movement, row.kind, row.payment, row.object, row.amount});
    return refusal(404, "unmatched");
  }
  const std::string fee = "fee:" + (row.kind == "charge" ? row.payment : row.movement);
  const std::string settled(account::kSettled);
  row.fee >= 0 ? post_if_new(books_, fee, "FEES", settled, row.fee)
               : post_if_new(books_, fee, settled, "FEES", -row.fee);
  return number_reply("settled", 1);
}

lottery::Reply ReferenceLedger::run(const lottery::RefundPurchase& command) {
  if (lacks_who_or_why(command)) {
    return refusal(400, "bad_request");
  }
  Purchase* const purchase = find(command.purchase);
  if (purchase == nullptr) {
    return refusal(404, "not_found");
  }
  if (purchase->state != PurchaseState::confirmed || purchase->price == 0) {
    return refusal(409, "not_refundable");
  }
  const std::string id = "goodwill:" + purchase->text;
  const std::string capital(account::kCapital);
  const auto charge = payments_.find(purchase->bank_key);
  if (books_.transfer(id) != nullptr) {
    return view_reply(200, *purchase);
  }
  if (charge != payments_.end() && charge->second.state == "SUCCEEDED") {
    books_.post({id, "money", capital, account::suspense(purchase->text), purchase->price});
    refund_by_provider(*purchase);
  } else {
    books_.post({id, "money", capital, account::wallet(purchase->user), purchase->price});
    tell(*purchase, "credited");
  }
  return view_reply(200, *purchase);
}

lottery::Reply ReferenceLedger::run(const lottery::DecideDispute& command) {
  if (lacks_who_or_why(command) || command.take_back < 0) {
    return refusal(400, "bad_request");
  }
  const auto found = disputes_.find(command.dispute);
  if (found == disputes_.end()) {
    return refusal(404, "not_found");
  }
  lottery::DisputeView& dispute = found->second;
  if (dispute.decision.empty()) {
    const std::string wallet = account::wallet(dispute.user);
    const std::int64_t most = std::clamp<std::int64_t>(balance_of(dispute.user), 0, dispute.amount);
    books_.post({"recover:" + dispute.dispute, "money", wallet, "DISPUTES",
                 std::min(most, command.take_back)});
    dispute.decision = command.staff + ": " + command.reason;
  }
  return {200, rpc::encode(dispute)};
}

lottery::Reply ReferenceLedger::run(const lottery::ReturnPayout& command) {
  if (lacks_who_or_why(command)) {
    return refusal(400, "bad_request");
  }
  const std::string key = "payout-" + command.payout;
  const auto found = payments_.find(key);
  if (found == payments_.end()) {
    return refusal(404, "not_found");
  }
  const Payment& payment = found->second;
  if (!payment.is_over()) {
    if (payment.sends == 0 || now_us_ - payment.until_us < provider_.keys_kept_us / 2) {
      return refusal(409, "payment_in_progress");
    }
    take_fact({key, payment.since_us, "failed"});
  }
  return {200, rpc::encode(payment_view(key))};
}

}  // namespace properties
