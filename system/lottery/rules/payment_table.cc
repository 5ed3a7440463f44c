#include "system/lottery/rules/payment_table.h"

#include <utility>

#include "system/probe/invariant.h"

namespace lottery {
namespace {

std::vector<Payment> payments_in(store::Query query) {
  return query.all([](const store::Query& row) {
    return Payment{row.text(0), row.integer(1), row.text(2),    row.text(3),    row.text(4),
                   row.text(5), row.text(6),    row.integer(7), row.integer(8), row.integer(9)};
  });
}

}  // namespace

void Payment::end(std::string last_state) {
  invariant(last_state != "OPEN", "a payment that has ended is not open");
  state = std::move(last_state);
  url.clear();
  due_us = 0;
}

ProviderView PaymentTable::provider() {
  store::Query row = database_.query("SELECT * FROM provider");
  return row.step() ? ProviderView{row.integer(0), row.integer(1), row.integer(2), row.text(3)}
                    : ProviderView();
}

void PaymentTable::save(const ProviderView& provider) {
  database_.run(
      "INSERT OR REPLACE INTO provider(rowid, since_us, confirm_within_us, keys_kept_us, cursor) "
      "VALUES (1, ?1, ?2, ?3, ?4)",
      provider.since_us, provider.confirm_within_us, provider.keys_kept_us, provider.cursor);
}

bool PaymentTable::begin(const std::string& key, const std::string& reference,
                         std::int64_t now_us) {
  const ProviderView terms = provider();
  if (terms.since_us == 0) {
    return false;
  }
  Payment payment{key, now_us, reference};
  payment.until_us = payment.kind() == "charge" ? now_us + terms.confirm_within_us : 0;
  payment.due_us = now_us;
  invariant(payment.is_open(), "a new payment is due");
  save(payment);
  return true;
}

void PaymentTable::hurry(std::string_view key) {
  database_.run("UPDATE payments SET due_us = 1 WHERE key = ?1 AND due_us > 0", key);
}

void PaymentTable::end_charges_by(std::int64_t until_us) {
  database_.run(
      "UPDATE payments INDEXED BY payments_open SET until_us = min(until_us, ?1) "
      "WHERE due_us > 0 AND key GLOB 'charge-*'",
      until_us);
}

void PaymentTable::save(const Payment& payment) {
  invariant(!payment.key.empty(), "a payment has an idempotency key");
  invariant(!payment.reference.empty(), "a payment says what it is for");
  invariant(implies(payment.state == "OPEN", payment.is_open()),
            "an open payment is looked at again");
  database_.run("INSERT OR REPLACE INTO payments VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10)",
                payment.key, payment.since_us, payment.reference, payment.state, payment.object,
                payment.intent, payment.url, payment.until_us, payment.due_us, payment.sends);
}

std::optional<Payment> PaymentTable::find(std::string_view key) {
  std::vector<Payment> found =
      payments_in(database_.query("SELECT * FROM payments WHERE key = ?1", key));
  return found.empty() ? std::nullopt : std::optional(std::move(found.front()));
}

std::vector<Payment> PaymentTable::due(std::int64_t now_us, std::int64_t limit) {
  return payments_in(database_.query(
      "SELECT * FROM payments WHERE due_us > 0 AND due_us <= ?1 ORDER BY due_us, key LIMIT ?2",
      now_us, limit));
}

std::vector<Payment> PaymentTable::of(const std::string& reference) {
  return payments_in(database_.query(
      "SELECT * FROM payments WHERE (key > 'charge-' || ?1 || '-' AND key < 'charge-' || ?1 || '.')"
      " OR key = 'refund-' || ?1 OR key = 'payout-' || ?1 ORDER BY key",
      reference));
}

std::vector<Payment> PaymentTable::overdue(std::int64_t now_us, std::int64_t limit,
                                           std::int64_t skip) {
  const std::int64_t half_us = provider().keys_kept_us / 2;
  return payments_in(
      database_.query("SELECT * FROM payments INDEXED BY payments_open WHERE due_us > 0 AND "
                      "iif(key GLOB 'payout-*', until_us BETWEEN 1 AND ?1, since_us <= ?2 OR "
                      "(key GLOB 'refund-*' AND state = 'NEW' AND sends > ?5)) "
                      "ORDER BY key LIMIT ?3 OFFSET ?4",
                      now_us - half_us, now_us - 2 * half_us, limit, skip, kRefundTriesUnreported));
}

}  // namespace lottery
