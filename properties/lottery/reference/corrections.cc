// Corrections, strays and restores, in the reference (docs/lottery/ledger-corrections.md).
#include <algorithm>

#include "properties/lottery/reference/ledger.h"
#include "system/rpc/codec.h"

namespace properties {
namespace {

bool has_1_to(std::size_t most, std::initializer_list<std::string_view> texts) {
  return std::ranges::all_of(texts,
                             [most](std::string_view text) { return text.size() - 1 < most; });
}

}  // namespace

std::int64_t ReferenceLedger::balance_of(std::string_view user) const {
  return books_.account(account::wallet(user)).free() +
         books_.account(account::debt(user)).balance();
}

void ReferenceLedger::book_for(const std::string& customer, const std::string& id,
                               std::string_view other, std::int64_t amount,
                               const std::string& kind) {
  const bool is_operator = customer.empty();
  const std::string capital(account::kCapital);
  if (amount > 0) {
    books_.post({id, "money", std::string(other), is_operator ? capital : account::wallet(customer),
                 amount});
  } else {
    books_.post({id, "money", is_operator ? capital : account::debt(customer), std::string(other),
                 -amount});
  }
  if (amount != 0 && !is_operator) {
    outbox_.tell("user:" + customer, "adjusted",
                 rpc::encode(lottery::AdjustmentView{amount, now_us_, kind}));
  }
}

lottery::Reply ReferenceLedger::run(const lottery::CorrectBalance& command) {
  constexpr std::int64_t kMost = 1'000'000'000'000;
  if (!has_1_to(200, {command.staff, command.reason}) ||
      !has_1_to(255, {command.customer, command.id}) || command.amount == 0 ||
      command.amount != std::clamp(command.amount, -kMost, kMost)) {
    return refusal(400, "bad_request");
  }
  const std::string id = "correct:" + command.customer + ":" + command.id;
  if (books_.transfer(id) == nullptr) {
    book_for(command.customer, id, account::kCapital, command.amount, "");
  } else if (books_.transfer(id)->amount != std::abs(command.amount) ||
             (books_.transfer(id)->debit == account::kCapital) != (command.amount > 0)) {
    return refusal(409, "conflict");
  }
  return read_of_user({"balance", "", command.customer, "", 0, 0}).value();
}

void ReferenceLedger::keep_stray(const lottery::RecordStray& stray) {
  if (!sessions_.all().contains("settled/" + stray.movement)) {
    strays_.try_emplace(stray.movement,
                        TableRow{stray.movement, stray.kind, stray.payment, stray.object,
                                 std::to_string(stray.amount), std::to_string(now_us_)});
  }
}

lottery::Reply ReferenceLedger::run(const lottery::RecordStray& command) {
  if (!has_1_to(255, {command.movement, command.kind}) ||
      command.amount != std::clamp<std::int64_t>(command.amount, 0, 1'000'000'000'000'000)) {
    return refusal(400, "bad_request");
  }
  keep_stray(command);
  return number_reply("recorded", 1);
}

lottery::Reply ReferenceLedger::run(const lottery::SettleStray& command) {
  static const std::map<std::string, std::int64_t> signs{
      {"charge", 1},   {"charge_failure", -1},  {"refund", -1}, {"refund_failure", 1},
      {"dispute", -1}, {"dispute_reversal", 1}, {"payout", -1}, {"payout_reversal", 1}};
  if (!has_1_to(200, {command.staff, command.reason}) || command.customer.size() > 255) {
    return refusal(400, "bad_request");
  }
  const std::string note = "settled/" + command.movement;
  if (!sessions_.all().contains(note)) {
    const auto stray = strays_.extract(command.movement);
    if (stray.empty()) {
      return refusal(404, "not_found");
    }
    const lottery::SettledStray settled{stray.mapped()[1], std::stoll(stray.mapped()[4]),
                                        command.customer, command.staff + ": " + command.reason};
    if (const auto sign = signs.find(settled.kind); sign != signs.end()) {
      book_for(command.customer, "stray:" + command.movement, account::kSettled,
               sign->second * settled.amount, settled.kind);
    }
    sessions_.note(note, rpc::encode(settled));
  }
  return {200, sessions_.all().at(note).data};
}

lottery::Reply ReferenceLedger::run(const lottery::MarkRestored& /*command*/) {
  for (const std::string& key : open_payments_) {
    Payment& payment = payments_.at(key);
    if (payment.kind == "charge" && payment.until_us > now_us_) {
      payment.until_us = now_us_;
    }
  }
  lottery::RulesView rules = house_rules();
  if (rules.restored_us == 0) {
    rules.restored_us = now_us_;
  }
  sessions_.note("conduct/", rpc::encode(rules));
  return {200, rpc::encode(rules)};
}

lottery::Reply ReferenceLedger::run(const lottery::ConfirmRestore& command) {
  if (!has_1_to(200, {command.staff, command.reason})) {
    return refusal(400, "bad_request");
  }
  if (std::ranges::any_of(strays_, [](const auto& stray) { return stray.second[1] == "payout"; })) {
    return refusal(409, "unsettled");
  }
  lottery::RulesView rules = house_rules();
  rules.restored_us = 0;
  sessions_.note("conduct/", rpc::encode(rules));
  return {200, rpc::encode(rules)};
}

}  // namespace properties
