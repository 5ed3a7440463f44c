#include "system/lottery/rules/corrections.h"

#include <cstdlib>
#include <set>
#include <utility>

#include "system/lottery/protocol/refusals.h"
#include "system/probe/probe.h"

namespace lottery {
namespace {

bool fits_an_id(std::string_view text) { return !text.empty() && text.size() <= kMaxIdBytes; }

// 1: money has come to the operator. -1: it has left. 0: neither, or that is not known.
std::int64_t direction_of(std::string_view kind) {
  static const std::set<std::string_view> in{"charge", "refund_failure", "dispute_reversal",
                                             "payout_reversal"};
  static const std::set<std::string_view> out{"charge_failure", "refund", "dispute", "payout"};
  return in.contains(kind) ? 1 : out.contains(kind) ? -1 : 0;
}

}  // namespace

// A debit does not touch the wallet, because the money may come there only later: a prize that a
// restore has lost is won a second time.
void Corrections::adjust(std::string transfer, std::string_view source, const std::string& customer,
                         const AdjustmentView& change) {
  const std::int64_t amount = change.amount;
  const std::string own = customer.empty() ? std::string(kCapitalAccount)
                          : amount > 0     ? wallet_account(customer)
                                           : debt_account(customer);
  Transfer moved{std::move(transfer), std::string(source), own, std::abs(amount)};
  if (amount < 0) {
    std::swap(moved.debit, moved.credit);
  }
  books_.post(Ledger::money, moved);
  if (!customer.empty() && amount != 0) {
    probe::hit_if<"corrections.balance_below_zero">(books_.balance_of(customer) < 0);
    outbox_.append("user:" + customer, "adjusted", rpc::encode(change));
  }
}

Reply Corrections::run(const CorrectBalance& command, const LogPoint& at) {
  if (!is_signed(command.staff, command.reason) || !fits_an_id(command.customer) ||
      !fits_an_id(command.id) || command.amount == 0 || command.amount < -kMaxCorrection ||
      command.amount > kMaxCorrection) {
    return refuse(Refusal::bad_request);
  }
  std::string transfer = "correct:" + command.customer + ":" + command.id;
  const std::optional<std::int64_t> booked = books_.taken_by(transfer, kCapitalAccount);
  if (booked && *booked != command.amount) {
    return refuse(Refusal::conflict);
  }
  if (!booked) {
    adjust(std::move(transfer), kCapitalAccount, command.customer, {command.amount, at.now_us, ""});
  }
  return reply_with(200,
                    BalanceView{command.customer, books_.balance_of(command.customer),
                                books_.account(wallet_account(command.customer)).debits_pending});
}

Reply Corrections::run(const RecordStray& command, const LogPoint& at) {
  if (!fits_an_id(command.movement) || !fits_an_id(command.kind) || command.amount < 0 ||
      command.amount > kMaxMovement) {
    return refuse(Refusal::bad_request);
  }
  keep(command, at);
  return reply_count("recorded", 1);
}

void Corrections::keep(const RecordStray& stray, const LogPoint& at) {
  if (!knows(stray.movement)) {
    database_.run("INSERT INTO strays VALUES (?1, ?2, ?3, ?4, ?5, ?6)", stray.movement, stray.kind,
                  stray.payment, stray.object, stray.amount, at.now_us);
  }
}

bool Corrections::knows(std::string_view movement) {
  return database_.query("SELECT 1 FROM strays WHERE movement = ?1", movement).step() ||
         sessions_.find(settled_note(movement));
}

Reply Corrections::run(const SettleStray& command, const LogPoint& at) {
  if (!is_signed(command.staff, command.reason) || command.customer.size() > kMaxIdBytes) {
    return refuse(Refusal::bad_request);
  }
  if (const std::optional<SessionView> note = sessions_.find(settled_note(command.movement))) {
    return {200, note->data};
  }
  SettledStray settled{"", 0, command.customer, command.staff + ": " + command.reason};
  if (store::Query row =
          database_.query("SELECT kind, amount FROM strays WHERE movement = ?1", command.movement);
      row.step()) {
    settled.kind = row.text(0);
    settled.amount = row.integer(1);
  } else {
    return refuse(Refusal::not_found);
  }
  database_.run("DELETE FROM strays WHERE movement = ?1", command.movement);
  adjust("stray:" + command.movement, kSettledAccount, command.customer,
         {direction_of(settled.kind) * settled.amount, at.now_us, settled.kind});
  sessions_.note(settled_note(command.movement), rpc::encode(settled));
  return reply_with(200, settled);
}

// The lottery that was lost may have taken the money of an open charge, under an id that these
// books lack. So none of them is begun or confirmed any more.
Reply Corrections::run(const MarkRestored& /*command*/, const LogPoint& at) {
  RulesView rules = conduct_.rules();
  rules.restored_us = rules.restored_us == 0 ? at.now_us : rules.restored_us;
  payments_.end_charges_by(at.now_us);
  return conduct_.save(rules);
}

Reply Corrections::run(const ConfirmRestore& command) {
  if (!is_signed(command.staff, command.reason)) {
    return refuse(Refusal::bad_request);
  }
  if (database_.query("SELECT 1 FROM strays WHERE kind = 'payout'").step()) {
    return refuse(Refusal::unsettled);
  }
  RulesView rules = conduct_.rules();
  rules.restored_us = 0;
  return conduct_.save(rules);
}

std::vector<StrayView> Corrections::strays(std::int64_t limit, std::int64_t skip) {
  store::Query query = database_.query(
      "SELECT * FROM strays ORDER BY at_us DESC, movement LIMIT ?1 OFFSET ?2", limit, skip);
  return query.all([](const store::Query& row) {
    return StrayView{row.text(0), row.text(1), row.text(2), row.text(3), row.integer(4)};
  });
}

}  // namespace lottery
