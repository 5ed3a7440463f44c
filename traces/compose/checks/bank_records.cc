#include "traces/compose/checks/bank_records.h"

#include <algorithm>

#include "system/text/json_text.h"
#include "system/text/text.h"

namespace compose {
void BankRecords::take(simnet::HostId bank, std::int64_t now_us, const faults::Json& line) {
  if (line.contains("deliveries")) {
    undelivered_[bank] = line.at("deliveries");
    return;
  }
  const faults::Json& it = line.at("movement");
  if (it.is_null()) {
    return;
  }
  ++changes_;
  if (line.at("kind") == "refund_failure") {
    std::erase_if(movements_, [&](const Movement& known) {
      return known.id == it.at("id").get<std::string>();
    });
    return;
  }
  movements_.push_back({.is_refund = line.at("kind") == "refund",
                        .id = it.at("id"),
                        .payment_intent = it.at("payment_intent"),
                        .amount = it.at("amount"),
                        .currency = it.at("currency"),
                        .idempotency_key = it.at("idempotency_key"),
                        .metadata = traces::dumped(it.at("metadata")),
                        .purpose = traces::dumped(it.at("purpose")),
                        .at_us = now_us,
                        .bank = bank});
}

std::int64_t BankRecords::refunded(const Movement& charge) const {
  std::int64_t sum = 0;
  for (const Movement& it : movements_) {
    sum += it.is_refund && it.payment_intent == charge.id ? it.amount : 0;
  }
  return sum;
}

bool BankRecords::has_undelivered_events() const {
  return std::ranges::any_of(undelivered_, [](const auto& bank) { return bank.second > 0; });
}

rows::Table BankRecords::balances() const {
  std::map<std::string, std::int64_t> sums;
  for (const Movement& it : movements_) {
    sums[it.currency] += it.is_refund ? -it.amount : it.amount;
  }
  rows::Table table{.name = kBankBalances, .columns = {{"currency"}, {"amount"}}, .key = {0}};
  for (const auto& [currency, sum] : sums) {
    if (sum != 0) {
      table.rows.push_back({currency, std::to_string(sum)});
    }
  }
  return table;
}

rows::ProvidedTable BankRecords::table_of(bool of_refunds) const {
  using enum rows::ProvidedTable::Type;
  rows::ProvidedTable table{.columns = {{.name = "id"},
                                        {.name = of_refunds ? "payment_intent" : "refunded",
                                         .type = of_refunds ? text : number},
                                        {.name = "amount", .type = number},
                                        {.name = "currency"},
                                        {.name = "idempotency_key"},
                                        {.name = "metadata", .type = json}}};
  for (const Movement& it : movements_) {
    if (it.is_refund == of_refunds) {
      table.rows.push_back({it.id, of_refunds ? it.payment_intent : std::to_string(refunded(it)),
                            std::to_string(it.amount), it.currency, it.idempotency_key,
                            it.metadata});
    }
  }
  return table;
}

std::string amount_words(std::int64_t amount) {
  constexpr std::int64_t kCents = 100;
  return fmt::format("{}{}.{:02}", amount < 0 ? "-" : "", std::abs(amount / kCents),
                     std::abs(amount % kCents));
}

}  // namespace compose
