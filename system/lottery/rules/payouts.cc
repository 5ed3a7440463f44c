#include "system/lottery/rules/payouts.h"

#include <algorithm>

#include "system/lottery/protocol/refusals.h"
#include "system/probe/invariant.h"
#include "system/probe/probe.h"

namespace lottery {
namespace {

constexpr std::string_view kPaying = "PAYING";
constexpr std::string_view kPaid = "PAID";
constexpr std::string_view kReturned = "RETURNED";

const std::string kSelectPayouts =
    "SELECT id, entry, position, user, amount, account, state, pay_key, call_due_us, sends, "
    "not_after_us FROM payouts WHERE ";
const std::string kFindPayout = kSelectPayouts + "id = ?1";
const std::string kDuePayouts = kSelectPayouts +
                                "state = 'PAYING' AND call_due_us <= ?1 "
                                "AND (not_after_us = 0 OR not_after_us > ?1) "
                                "ORDER BY call_due_us, entry, position LIMIT ?2";
const std::string kUnansweredPayouts = kSelectPayouts +
                                       "state = 'PAYING' AND not_after_us BETWEEN 1 AND ?1 "
                                       "ORDER BY entry, position";

Payout read_payout(const store::Query& row) {
  return {row.text(0), row.integer(1), row.integer(2), row.text(3),    row.integer(4), row.text(5),
          row.text(6), row.text(7),    row.integer(8), row.integer(9), row.integer(10)};
}

PayoutView view_of(const Payout& payout) {
  return {payout.id, payout.user, payout.amount, payout.state};
}

std::string transfer_of(const Payout& payout) { return "payout:" + payout.id; }

}  // namespace

// A loop and not a shift, which would overflow for many sends.
std::int64_t bank_lease_us(std::int64_t sends) {
  std::int64_t lease_us = kLeaseBase_us;
  for (std::int64_t send = 1; send < sends && lease_us < kLeaseMax_us; ++send) {
    lease_us *= 2;
  }
  return std::min(lease_us, kLeaseMax_us);
}

std::int64_t last_execution_us(const LeaseBankCalls& lease, const LogPoint& at) {
  const std::int64_t repeat_for_us =
      std::clamp<std::int64_t>(lease.repeat_for_us, 0, kMaxHoldTtl_us);
  const std::int64_t from_us =
      std::clamp(lease.bank_time_us, at.now_us, at.now_us + kMaxHoldTtl_us);
  return repeat_for_us == 0 ? 0 : from_us + repeat_for_us;
}

Outcome Payouts::execute(const Withdraw& command, const LogPoint& at) {
  if (command.amount < 1 || command.account.empty()) {
    return {refuse(Refusal::bad_request), "", 0};
  }
  if (conduct_.rules().restored_us != 0) {
    return {refuse(Refusal::restored), "", 0};
  }
  if (!conduct_.standing(command.user).blocked.empty()) {
    return {refuse(Refusal::barred), "", 0};
  }
  if (disputes_.blocks(command.user)) {
    return {refuse(Refusal::blocked), "", 0};
  }
  if (books_.balance_of(command.user) < command.amount) {
    return {refuse(Refusal::no_funds), "", 0};
  }
  const Account wallet = books_.account(wallet_account(command.user));
  invariant(wallet.spare() >= command.amount, "no more is paid out than the wallet holds");
  Payout payout;
  payout.id = "w" + std::to_string(at.index) + "." + std::to_string(at.position);
  payout.entry = at.index;
  payout.position = at.position;
  payout.user = command.user;
  payout.amount = command.amount;
  payout.account = command.account;
  payout.state = kPaying;
  payout.pay_key = command.key;
  payout.call_due_us =
      payments_.begin(payout.bank_key(), payout.id, at.now_us) ? kNeverDue_us : at.now_us;
  books_.pend(Ledger::money,
              {transfer_of(payout), wallet.id, clearing_account(payout.bank_key()), payout.amount},
              wallet);
  database_.run(
      "INSERT INTO payouts(id, entry, position, user, amount, account, state, pay_key, "
      "call_due_us, sends, not_after_us) VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, 0, 0)",
      payout.id, payout.entry, payout.position, payout.user, payout.amount, payout.account,
      payout.state, payout.pay_key, payout.call_due_us);
  return {reply_with(202, view_of(payout)), payout.id, 1};
}

Reply Payouts::run(const RecordPayout& command) {
  std::optional<Payout> payout = read(command.payout);
  if (!payout.has_value() || payout->bank_key() != command.bank_key ||
      payout->call_due_us == kNeverDue_us) {
    return refuse(Refusal::not_found);
  }
  if (command.outcome != "paid" && command.outcome != "rejected") {
    return refuse(Refusal::bad_request);
  }
  probe::hit_if<"payouts.outcome_told_again">(payout->state != kPaying);
  if (payout->state == kPaying) {
    end(*payout, command.outcome == "paid");
  }
  return reply_with(200, view_of(*payout));
}

void Payouts::end(Payout& payout, bool paid) {
  invariant(payout.state == kPaying, "a payout ends once");
  invariant(!payout.pay_key.empty(), "the outcome of a payout belongs to a request");
  books_.resolve(transfer_of(payout), paid ? Resolution::posted : Resolution::voided);
  payout.state = paid ? kPaid : kReturned;
  save(payout);
  const Reply view = reply_with(200, view_of(payout));
  keys_.complete(payout.user, payout.pay_key, paid ? view : refuse(Refusal::declined));
  outbox_.append("user:" + payout.user, paid ? "paid_out" : "returned", view.body);
}

std::vector<Payout> Payouts::due(std::int64_t now_us, std::int64_t limit) {
  return database_.query(kDuePayouts, now_us, limit).all(read_payout);
}

std::vector<std::string> Payouts::end_unanswered(std::int64_t as_of_us) {
  std::vector<std::string> keys;
  for (Payout& payout : database_.query(kUnansweredPayouts, as_of_us).all(read_payout)) {
    probe::hit<"payouts.never_executed">();
    invariant(payout.not_after_us <= as_of_us,
              "a payout is returned only when the bank can no longer execute it");
    keys.push_back(payout.bank_key());
    end(payout, false);
  }
  return keys;
}

std::int64_t Payouts::first_not_after_us() {
  return database_.integer(
      "SELECT coalesce(min(not_after_us), 0) FROM payouts WHERE state = 'PAYING' AND "
      "not_after_us > 0");
}

BankCall Payouts::hand_out(Payout& payout, const LeaseBankCalls& lease, const LogPoint& at) {
  invariant(payout.state == kPaying, "a payout that has ended is not sent");
  invariant(payout.amount > 0, "a payout is of a positive amount");
  invariant(payout.call_due_us <= at.now_us, "a payout is not handed out while its lease lasts");
  probe::hit_if<"payouts.call_repeated">(payout.sends > 0);
  if (payout.sends == 0) {
    payout.not_after_us = last_execution_us(lease, at);
  }
  payout.sends += 1;
  payout.call_due_us = at.now_us + bank_lease_us(payout.sends);
  save(payout);
  return {"payout",       payout.id, payout.bank_key(), payout.amount,
          payout.account, 1,         payout.sends,      payout.not_after_us};
}

// When the bank's answer was lost, the settlement file may be the first report of a payout.
bool Payouts::settle(const RecordSettlement& row) {
  std::optional<Payout> payout = read(row.purchase);
  if (!payout.has_value() || payout->bank_key() != row.key || payout->amount != row.amount ||
      payout->state == kReturned || payout->call_due_us == kNeverDue_us) {
    return false;
  }
  if (payout->state == kPaying) {
    probe::hit<"payouts.found_by_settlement">();
    end(*payout, true);
  }
  invariant(payout->state == kPaid, "only a payout that was paid is settled");
  books_.post(Ledger::money, {"settle:" + row.key, clearing_account(row.key),
                              std::string(kSettledAccount), row.amount});
  return true;
}

std::optional<Payout> Payouts::read(std::string_view id) {
  return database_.query(kFindPayout, id).first(read_payout);
}

Payout Payouts::get(std::string_view id) {
  std::optional<Payout> payout = read(id);
  if (!payout) {
    throw store::Error(SQLITE_CORRUPT, "payout " + std::string(id) + " is missing");
  }
  return std::move(*payout);
}

void Payouts::save(const Payout& payout) {
  database_.run(
      "UPDATE payouts SET state = ?2, call_due_us = ?3, sends = ?4, not_after_us = ?5 WHERE id = "
      "?1",
      payout.id, payout.state, payout.call_due_us, payout.sends, payout.not_after_us);
}

std::optional<PayoutView> Payouts::find(std::string_view id) {
  const std::optional<Payout> payout = read(id);
  return payout.has_value() ? std::optional(view_of(*payout)) : std::nullopt;
}

std::vector<PayoutView> Payouts::under_way_of(std::string_view user) {
  if (books_.account(wallet_account(user)).debits_pending == 0) {
    return {};
  }
  return database_.query(kSelectPayouts + "state = 'PAYING' AND user = ?1", user)
      .all([](const store::Query& row) { return view_of(read_payout(row)); });
}

BalanceView Payouts::balance(std::string_view user) {
  const Account wallet = books_.account(wallet_account(user));
  return {std::string(user), books_.balance_of(user), wallet.debits_pending};
}

}  // namespace lottery
