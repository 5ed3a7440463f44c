#include "system/lottery/rules/movements.h"

#include <cstdlib>
#include <utility>

#include "system/lottery/protocol/refusals.h"
#include "system/probe/invariant.h"
#include "system/probe/probe.h"

namespace lottery {

Reply Movements::run(const RecordMovement& row, const LogPoint& at) {
  if (row.movement.empty() || row.movement.size() > kMaxIdBytes ||
      row.object.size() > kMaxIdBytes || row.amount < 0 || row.amount > kMaxMovement ||
      row.fee < -kMaxMovement || row.fee > kMaxMovement) {
    return refuse(Refusal::bad_request);
  }
  ProviderView provider = payments_.provider();
  if (provider.since_us == 0 || provider.cursor != row.after) {
    probe::hit<"movements.read_by_two_workers">();
    return refuse(Refusal::conflict);
  }
  provider.cursor = row.movement;
  payments_.save(provider);
  if (row.kind == "other") {
    return reply_count("settled", 0);
  }
  std::optional<Payment> payment = lane_.find(row.payment, row.since_us);
  if (!payment || row.object.empty() || !book(row, *payment, at)) {
    corrections_.keep({row.movement, row.kind, row.payment, row.object, row.amount}, at);
    return refuse(Refusal::unmatched);
  }
  post_once("fee:" + (row.kind == "charge" ? row.payment : row.movement), std::string(kFeesAccount),
            row.fee < 0, std::abs(row.fee));
  return reply_count("settled", 1);
}

bool Movements::book(const RecordMovement& row, Payment& payment, const LogPoint& at) {
  if (row.kind == "dispute" || row.kind == "dispute_reversal") {
    if (payment.kind() != "charge") {
      return false;
    }
    const bool is_won = row.kind == "dispute_reversal";
    disputes_.note({payment.key, payment.since_us, row.object, row.amount, is_won ? "won" : "open"},
                   lane_.purchase_of(payment));
    post_once("moved:" + row.movement, std::string(kDisputesAccount), is_won, row.amount);
    return true;
  }
  const bool is_failure = row.kind == "refund_failure";
  if (payment.kind() != (is_failure ? "refund" : row.kind) ||
      lane_.view(payment, at.now_us).amount != row.amount) {
    return false;
  }
  probe::hit_if<"movements.told_first">(payment.is_open());
  // A refund is listed as soon as it is made, also while its outcome is open.
  const char* const state = is_failure ? "failed" : row.kind == "refund" ? "open" : "succeeded";
  lane_.take(payment, {payment.key, payment.since_us, state, row.object, row.object}, at);
  const bool fits =
      payment.kind() == "refund"
          ? payment.object == row.object
          : payment.state == "SUCCEEDED" &&
                (row.kind == "charge" ? payment.intent : payment.object) == row.object;
  if (fits) {
    post_once((is_failure ? "settle:failed-" : "settle:") + payment.key,
              clearing_account(payment.key), is_failure || row.kind == "charge", row.amount);
  }
  return fits;
}

void Movements::post_once(std::string id, std::string account, bool comes_in, std::int64_t amount) {
  invariant(amount >= 0, "the direction of a movement is not in its sign");
  if (amount == 0 || books_.amount_of(id)) {
    return;
  }
  Transfer transfer{std::move(id), std::move(account), std::string(kSettledAccount), amount};
  if (comes_in) {
    std::swap(transfer.debit, transfer.credit);
  }
  books_.post(Ledger::money, transfer);
}

bool Movements::is_booked(const RecordMovement& row) {
  if (row.kind == "other" || row.amount == 0 || corrections_.knows(row.movement)) {
    return true;
  }
  if (row.kind.starts_with("dispute")) {
    return books_.amount_of("moved:" + row.movement).has_value();
  }
  const std::optional<Payment> payment = lane_.find(row.payment, row.since_us);
  const bool is_failure = row.kind == "refund_failure";
  return payment && payment->kind() == (is_failure ? "refund" : row.kind) &&
         row.object == (row.kind == "charge" ? payment->intent : payment->object) &&
         books_.amount_of((is_failure ? "settle:failed-" : "settle:") + row.payment);
}

}  // namespace lottery
