// What leaves the balances of users, in the reference.
#include "properties/lottery/reference/ledger.h"
#include "system/rpc/codec.h"

namespace properties {

using lottery::Reply;

std::string ReferenceLedger::payout_text(const Payout& payout) const {
  return rpc::encode(lottery::PayoutView{payout.text, payout.user, payout.amount, payout.state});
}

Reply ReferenceLedger::execute(const lottery::Withdraw& command) {
  if (command.amount <= 0 || command.account.empty()) {
    return refusal(400, "bad_request");
  }
  if (house_rules().restored_us != 0) {
    return refusal(409, "restored");
  }
  if (!standing(command.user).blocked.empty()) {
    return refusal(409, "barred");
  }
  for (const auto& [name, dispute] : disputes_) {
    if (dispute.user == command.user && dispute.decision.empty()) {
      return refusal(409, "blocked");
    }
  }
  const std::string wallet = account::wallet(command.user);
  if (balance_of(command.user) < command.amount) {
    return refusal(402, "no_funds");
  }
  const PurchaseId id{index_, position_};
  Payout& payout = payouts_[id];
  payout.text = "w" + id.text().substr(1);
  payout.user = command.user;
  payout.account = command.account;
  payout.pay_key = command.key;
  payout.amount = command.amount;
  payout.call_due_us = begin_payment("payout-" + payout.text, "payout", id);
  paying_.insert(id);
  books_.pend({"payout:" + payout.text, "money", wallet, account::clearing("payout-" + payout.text),
               command.amount});
  return {202, payout_text(payout)};
}

void ReferenceLedger::end_payout(Payout& payout, bool paid) {
  books_.resolve("payout:" + payout.text, paid ? "posted" : "void");
  payout.state = paid ? "PAID" : "RETURNED";
  paying_.erase(*PurchaseId::parse("p" + payout.text.substr(1)));
  if (KeyRow* const row = keys_.find({payout.user, payout.pay_key})) {
    row->reply = paid ? Reply{200, payout_text(payout)} : refusal(402, "declined");
  }
  outbox_.tell("user:" + payout.user, paid ? "paid_out" : "returned", payout_text(payout));
}

Reply ReferenceLedger::run(const lottery::RecordPayout& command) {
  const auto id = PurchaseId::parse(command.payout.empty() ? "" : "p" + command.payout.substr(1));
  const auto found = id && command.payout.front() == 'w' ? payouts_.find(*id) : payouts_.end();
  if (found == payouts_.end() || command.bank_key != "payout-" + command.payout ||
      payments_.contains(command.bank_key)) {
    return refusal(404, "not_found");
  }
  Payout& payout = found->second;
  if (command.outcome != "paid" && command.outcome != "rejected") {
    return refusal(400, "bad_request");
  }
  if (payout.state == "PAYING") {
    end_payout(payout, command.outcome == "paid");
  }
  return {200, payout_text(payout)};
}

bool ReferenceLedger::settle_payout(const lottery::RecordSettlement& row) {
  for (auto& [id, payout] : payouts_) {
    if (payout.text != row.purchase || "payout-" + payout.text != row.key ||
        payout.amount != row.amount || payout.state == "RETURNED" || payments_.contains(row.key)) {
      continue;
    }
    if (payout.state == "PAYING") {
      end_payout(payout, true);
    }
    books_.post({"settle:" + row.key, "money", account::clearing(row.key),
                 std::string(account::kSettled), row.amount});
    return true;
  }
  return false;
}

TableRows ReferenceLedger::payout_rows() const {
  TableRows rows;
  for (const auto& [id, payout] : payouts_) {
    rows.push_back({payout.text, std::to_string(id.index), std::to_string(id.position), payout.user,
                    std::to_string(payout.amount), payout.account, payout.state, payout.pay_key,
                    std::to_string(payout.call_due_us), std::to_string(payout.sends),
                    std::to_string(payout.not_after_us)});
  }
  return rows;
}

}  // namespace properties
