#include "traces/compose/checks/bank_records.h"

#include <algorithm>

#include "simnet/calls/bytes.h"
#include "simnet/calls/sql_tokens.h"
#include "system/text/json_text.h"
#include "system/text/text.h"

namespace compose {
namespace {

// MySQL compares ASCII with text of any collation, and its backslashes depend on the SQL mode.
std::string text_literal(const std::string& text, rows::Engine engine) {
  if (engine == rows::Engine::postgres) {
    return "E'" + traces::escaped(text, {{'\'', "''"}, {'\\', "\\\\"}}) + "'::text";
  }
  if (engine == rows::Engine::sqlite) {
    return "'" + traces::escaped(text, {{'\'', "''"}}) + "'";
  }
  std::string hex;
  for (const unsigned char byte : text) {
    hex += fmt::format("{:02x}", byte);
  }
  const bool is_ascii = std::ranges::all_of(text, [](unsigned char c) { return c <= '~'; });
  return fmt::format("CONVERT(X'{}' USING {})", hex, is_ascii ? "ascii" : "utf8mb4");
}

}  // namespace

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

// The first row is never returned. It names the columns, and gives them their types.
std::string BankRecords::definition_of(bool of_refunds, rows::Engine engine) const {
  const auto values_of = [&](const Movement& it) {
    return fmt::format(
        "{}, {}, {}, {}, {}, {}{}", text_literal(it.id, engine),
        of_refunds ? text_literal(it.payment_intent, engine) : std::to_string(refunded(it)),
        it.amount, text_literal(it.currency, engine), text_literal(it.idempotency_key, engine),
        text_literal(it.metadata.empty() ? "{}" : it.metadata, engine),
        engine == rows::Engine::postgres ? "::jsonb" : "");
  };
  std::string rows;
  for (const Movement& it : movements_) {
    if (it.is_refund != of_refunds) {
      continue;
    }
    // SQLite allows only 500 terms in a UNION, and MySQL's VALUES differs from MariaDB's.
    rows += engine == rows::Engine::mysql ? " UNION ALL SELECT " + values_of(it)
            : rows.empty()                ? " UNION ALL VALUES (" + values_of(it) + ")"
                                          : ", (" + values_of(it) + ")";
  }
  return fmt::format(
      "{} (id, {}, amount, currency, idempotency_key, metadata) AS (SELECT {} {}WHERE 1 = 0{})",
      of_refunds ? kBankRefunds : kBankCharges, of_refunds ? "payment_intent" : "refunded",
      values_of({}), engine == rows::Engine::mysql ? "FROM DUAL " : "", rows);
}

std::string BankRecords::with_bank_tables(const std::string& sql, rows::Engine engine) const {
  std::set<std::string> definitions;
  std::size_t end_of_with = 0;  // if the query begins with WITH or WITH RECURSIVE
  calls::Tokens tokens(
      sql, engine == rows::Engine::mysql ? calls::Dialect::mysql : calls::Dialect::postgres);
  for (std::size_t count = 0; const std::optional<calls::Token> token = tokens.next(); ++count) {
    const std::string word =
        token->kind == calls::Token::Kind::literal ? "" : calls::lower_case(token->content);
    if ((count == 0 && word == "with") || (count == 1 && end_of_with > 0 && word == "recursive")) {
      end_of_with = static_cast<std::size_t>(token->text.data() - sql.data()) + token->text.size();
    }
    if (word == kBankCharges || word == kBankRefunds) {
      definitions.insert(definition_of(word == kBankRefunds, engine));
    }
  }
  if (definitions.empty()) {
    return sql;
  }
  return fmt::format("{} {}{} {}", end_of_with > 0 ? sql.substr(0, end_of_with) : "WITH",
                     fmt::join(definitions, ", "), end_of_with > 0 ? "," : "",
                     sql.substr(end_of_with));
}

std::string amount_words(std::int64_t amount) {
  constexpr std::int64_t kCents = 100;
  return fmt::format("{}{}.{:02}", amount < 0 ? "-" : "", std::abs(amount / kCents),
                     std::abs(amount % kCents));
}

}  // namespace compose
