// What becomes of money that was charged: refunds, disputes, transfers to others, and payouts to
// the merchant's own bank.
#include <map>

#include "system/bank/account.h"
#include "system/probe/probe.h"
#include "system/rpc/parse.h"

namespace bank {
namespace {

constexpr std::int64_t kDisputeFee = 1500;

std::int64_t amount_in(const Json& object, const char* name = "amount") {
  return object.at(name).get<std::int64_t>();
}

std::int64_t net_of(const std::vector<Json>& rows) {
  std::int64_t sum = 0;
  for (const Json& row : rows) {
    sum += amount_in(row, "net");
  }
  return sum;
}

Answer refused_with(const char* code, const std::string& message) {
  return error_answer(400, "invalid_request_error", code, message);
}

}  // namespace

Answer Account::create_refund(Json /*none*/, const Parameters& given) {
  given.allow("payment_intent charge amount metadata[*] reason");
  given.choice("reason", "duplicate fraudulent requested_by_customer");
  const Json metadata = given.metadata("metadata");
  Json charge = given.has("charge")
                    ? vault_.get(given.text("charge"), "charge", "charge")
                    : vault_.find(text_in(vault_.get(given.required("payment_intent"),
                                                     "payment_intent", "payment_intent"),
                                          "latest_charge"));
  if (charge.is_null()) {
    return refused_with("", "This PaymentIntent has no charge that could be refunded.");
  }
  if (charge.at("captured") != true) {
    return refused_with("", "This charge is only authorised. Cancel its PaymentIntent instead.");
  }
  const TestCard card(vault_, text_in(charge, "payment_method"));
  const std::string intent = text_in(charge, "payment_intent");
  const std::int64_t left =
      amount_in(charge, "amount_captured") - amount_in(charge, "amount_refunded");
  const std::int64_t amount = given.has("amount") ? given.integer("amount") : left;
  if (left == 0) {
    probe::hit<"bank_api.second_refund_refused">();
    return refused_with("charge_already_refunded", "The charge has been refunded already.");
  }
  if (charge.at("disputed") == true && vault_.child_of(intent, "dispute").at("status") != "won") {
    // Stripe's list of error codes has both for this.
    const bool is_other = luck_.below("payments.dispute_code", 2) == 0;
    return refused_with(is_other ? "refund_disputed_payment" : "charge_disputed",
                        "The charge is disputed, and cannot be refunded.");
  }
  if (amount < 1 || amount > left) {
    throw Invalid("amount_too_large", "amount",
                  "From 1 to " + std::to_string(left) + " can be refunded.");
  }
  // The card stays closed, or open, for all of its refunds.
  const bool fails = vault_.child_of(intent, "refund").is_null()
                         ? card.has("refundfail") || luck_.strikes(kRefundFails)
                         : !vault_.child_of(intent, "closed_card").is_null();
  const bool is_pending = card.is_bank_account() || luck_.strikes(kDebit);
  Json refund = vault_.add("re", "refund",
                           {{"amount", amount},
                            {"charge", charge.at("id")},
                            {"currency", charge.at("currency")},
                            {"metadata", metadata},
                            {"payment_intent", intent},
                            {"reason", given.text_or_null("reason")}},
                           intent);
  refund["balance_transaction"] = book("refund", "refund", refund, -amount, 0);
  change(refund, is_pending ? "pending" : "succeeded", "refund.created");
  write("refund", refund, refund, text_in(refund, "balance_transaction"), amount);
  charge["amount_refunded"] = amount_in(charge, "amount_refunded") + amount;
  charge["refunded"] = amount == left;
  change(charge, "succeeded", "charge.refunded");
  if (fails) {
    vault_.add("closed", "closed_card", Json::object(), intent);
  }
  if (fails || is_pending) {
    plan(fails ? "fail_refund" : "refund", refund, luck_.later_us());
  }
  return {200, refund};
}

void Account::end_refund(Json refund, bool fails) {
  if (!fails) {
    change(refund, "succeeded", "refund.updated");
    return;
  }
  const std::string movement =
      book("refund_failure", "refund_failure", refund, amount_in(refund), 0);
  refund["failure_balance_transaction"] = movement;
  refund["failure_reason"] = "expired_or_canceled_card";
  change(refund, "failed", "refund.failed");
  write("refund_failure", refund, refund, movement, amount_in(refund));
  Json charge = vault_.find(text_in(refund, "charge"));
  charge["amount_refunded"] = amount_in(charge, "amount_refunded") - amount_in(refund);
  charge["refunded"] = false;
  vault_.save(charge);
}

void Account::open_dispute(Json charge) {
  charge["disputed"] = true;
  vault_.save(charge);
  Json dispute = vault_.add("dp", "dispute",
                            {{"amount", charge.at("amount_captured")},
                             {"charge", charge.at("id")},
                             {"currency", charge.at("currency")},
                             {"is_charge_refundable", false},
                             {"livemode", false},
                             {"metadata", Json::object()},
                             {"payment_intent", charge.at("payment_intent")},
                             {"reason", "fraudulent"}},
                            text_in(charge, "payment_intent"));
  const std::string movement =
      book("adjustment", "dispute", dispute, -amount_in(dispute), kDisputeFee);
  dispute["balance_transactions"] = Json::array({vault_.find(movement)});
  change(dispute, "needs_response", "charge.dispute.created");
  write("dispute", charge, dispute, movement, amount_in(dispute));
  plan("verdict", dispute, luck_.later_us());
}

void Account::close_dispute(Json dispute) {
  const bool is_won = luck_.below("payments.verdict", 2) == 0;
  if (is_won) {
    const std::string movement =
        book("adjustment", "dispute_reversal", dispute, amount_in(dispute), 0);
    dispute["balance_transactions"].push_back(vault_.find(movement));
    dispute["is_charge_refundable"] = true;
    write("dispute_reversal", vault_.find(text_in(dispute, "charge")), dispute, movement,
          amount_in(dispute));
  }
  change(dispute, is_won ? "won" : "lost", "charge.dispute.closed");
}

Answer Account::create_transfer(Json /*none*/, const Parameters& given) {
  given.allow("amount currency destination description metadata[*] transfer_group");
  const std::string currency = given.currency("currency");
  const std::int64_t amount = given.integer("amount");
  const std::string destination = given.required("destination");
  if (amount < 1 || amount > 99'999'999'999) {
    throw Invalid("parameter_invalid_integer", "amount",
                  "The amount must be from 1 to 99999999999.");
  }
  if (!destination.starts_with("acct_") || has_word(destination, "declined")) {
    throw Invalid("resource_missing", "destination", "No such destination: '" + destination + "'");
  }
  if (luck_.strikes(kBalanceLow) ||
      (options_.funds && amount > *options_.funds + net_of(unpaid_rows()[currency]))) {
    return refused_with("balance_insufficient", "The available balance is too low.");
  }
  Json transfer = vault_.add("tr", "transfer",
                             {{"amount", amount},
                              {"amount_reversed", 0},
                              {"currency", currency},
                              {"description", given.text_or_null("description")},
                              {"destination", destination},
                              {"livemode", false},
                              {"metadata", given.metadata("metadata")},
                              {"reversed", false},
                              {"transfer_group", given.text_or_null("transfer_group")}},
                             given.text("transfer_group"));
  transfer["balance_transaction"] = book("transfer", "transfer", transfer, -amount, 0);
  vault_.save(transfer);
  announce("transfer.created", transfer);
  write("payout", transfer, transfer, text_in(transfer, "balance_transaction"), amount);
  return {200, transfer};
}

// A balance transaction has the payout that explains it as its parent, and "unpaid" until then.
std::map<std::string, std::vector<Json>> Account::unpaid_rows() {
  std::map<std::string, std::vector<Json>> by_currency;
  for (store::Query row = vault_.choose({"balance_transaction", "unpaid"}); row.step();) {
    const Json unpaid = rpc::parse(row.view(0));
    by_currency[text_in(unpaid, "currency")].push_back(unpaid);
  }
  return by_currency;
}

Json Account::balance() {
  Json available = Json::array();
  for (const auto& [currency, rows] : unpaid_rows()) {
    available.push_back(
        {{"amount", options_.funds.value_or(0) + net_of(rows)}, {"currency", currency}});
  }
  return {{"object", "balance"},
          {"available", available},
          {"livemode", false},
          {"pending", Json::array()}};
}

void Account::pay_out() {
  for (const auto& [currency, rows] : unpaid_rows()) {
    const std::int64_t sum = net_of(rows);
    if (sum <= 0) {
      continue;
    }
    Json payout = vault_.add("po", "payout",
                             {{"amount", sum},
                              {"arrival_date", vault_.now_s()},
                              {"automatic", true},
                              {"currency", currency},
                              {"livemode", false},
                              {"metadata", Json::object()},
                              {"method", "standard"},
                              {"reconciliation_status", "completed"},
                              {"type", "bank_account"}});
    payout["balance_transaction"] = book("payout", "payout", payout, -sum, 0);
    vault_.set_parent(text_in(payout, "balance_transaction"), text_in(payout, "id"));
    for (const Json& row : rows) {
      vault_.set_parent(text_in(row, "id"), text_in(payout, "id"));
    }
    change(payout, "paid", "payout.paid");
  }
}

}  // namespace bank
