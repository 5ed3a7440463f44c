#include "system/lottery/backoffice/reconciliation.h"

#include <algorithm>
#include <utility>

#include "system/lottery/protocol/refusals.h"
#include "system/probe/probe.h"

namespace lottery {
namespace {

constexpr int kNotFound = 404;
constexpr int kUnanswered = 503;

Reply no_answer() {
  return reply_with(
      kUnanswered,
      ErrorView{"unavailable", "The ledger or the provider has not answered. Please try again."});
}

// Of "charge-p12.0-1", "refund-p12.0" or "payout-w12.0".
std::string reference_in(std::string_view key) {
  key.remove_prefix(key.find('-') + 1);
  return std::string(key.substr(0, key.find('-')));
}

PaymentView refund_of(const StrayView& charge) {
  PaymentView refund;
  refund.payment = "refund-" + charge.movement;
  refund.kind = "refund";
  refund.reference = reference_in(charge.payment);
  refund.amount = charge.amount;
  refund.intent = charge.object;
  return refund;
}

// What the ledger must be told about a charge that has succeeded. Returns nothing if a payment has
// its intent already. `purchase` has the charge's id, but after a restore it may be another one.
std::optional<Command> news_of(const RecordMovement& charge, const MoneyView& purchase) {
  for (const PaymentView& payment : purchase.payments) {
    if (payment.intent == charge.object) {
      return std::nullopt;
    }
    if (payment.payment == charge.payment && payment.since_us == charge.since_us &&
        (payment.state == "NEW" || payment.state == "OPEN")) {
      return fact_of(charge.payment, charge.since_us,
                     {Standing::Is::succeeded, charge.object, charge.object});
    }
  }
  return RecordStray{charge.movement, charge.kind, charge.payment, charge.object, charge.amount};
}

}  // namespace

template <class Wish>
env::awaitable<Reply> Reconciliation::propose(Wish wish) {
  Command command = std::move(wish);
  const env::Result<LedgerReply> reply = co_await ledger_.propose(std::move(command));
  if (!reply) {
    co_return reply_with(
        kUnanswered,
        unavailable_view(reply.error(), "The ledger has not answered. Please try again."));
  }
  co_return Reply(*reply);
}

env::awaitable<std::optional<MattersView>> all_strays(LedgerClient* ledger) {
  MattersView all;
  for (;;) {
    const env::Result<LedgerReply> reply = co_await ledger->matters(std::ssize(all.strays));
    if (!reply || reply->status != 200) {
      co_return std::nullopt;
    }
    const auto page = rpc::decode_known<MattersView>(reply->body);
    all.restored_us = page.restored_us;
    all.strays.insert(all.strays.end(), page.strays.begin(), page.strays.end());
    if (std::ssize(page.strays) < kMattersAtOnce) {
      co_return all;
    }
  }
}

env::awaitable<Reply> Reconciliation::record_and_settle(RecordStray row, SettleStray wish) {
  wish.movement = row.movement;
  const Reply recorded = co_await propose(std::move(row));
  if (recorded.status != 200) {
    co_return recorded;
  }
  co_return co_await propose(std::move(wish));
}

env::awaitable<Reply> Reconciliation::settle(SettleStray wish) {
  const std::optional<MattersView> matters = co_await all_strays(&ledger_);
  if (!matters) {
    co_return no_answer();
  }
  const auto stray = std::ranges::find(matters->strays, wish.movement, &StrayView::movement);
  if (stray == matters->strays.end()) {
    co_return co_await settle_unlisted(std::move(wish));
  }
  if (stray->kind == "charge" && !stray->movement.starts_with(kBankRowPrefix)) {
    env::awaitable<Reply> step = wish.customer.empty() ? refund_and_settle(*stray, wish)
                                                       : credit_unless_refunded(*stray, wish);
    co_return co_await std::move(step);
  }
  co_return co_await propose(std::move(wish));
}

env::awaitable<env::Result<LedgerReply>> Reconciliation::note(std::string id) {
  return ledger_.session(std::string(kLedgerItself), std::move(id), {std::string(kLinear), 0});
}

// The list may also have missed it, if another row was settled between two pages. Then the ledger
// is not asked to settle it, because a charge would pass without a look at the provider.
env::awaitable<Reply> Reconciliation::settle_unlisted(SettleStray wish) {
  std::string id = settled_note(wish.movement);
  env::Result<LedgerReply> found = co_await note(std::move(id));
  const bool was_settled = found && found->status == 200;
  if (found && found->status == kNotFound) {  // the release 9323a4c has kept lost payouts as notes
    id = std::string(kLostPayoutNote) + wish.movement;
    found = co_await note(std::move(id));
  }
  if (!found || found->status != 200) {
    co_return found ? Reply(*found) : no_answer();
  }
  if (was_settled) {  // which changes nothing, but puts name and reason into the log
    co_return co_await propose(std::move(wish));
  }
  const std::string data = rpc::decode_known<SessionView>(found->body).data;
  RecordStray row{wish.movement, "payout", "payout-" + wish.movement, "", std::atoll(data.c_str())};
  co_return co_await record_and_settle(std::move(row), std::move(wish));
}

// Two desks may work on one charge, and a request that has timed out may still be under way. So the
// ledger decides once whether it goes to the card or to a balance. 409: it goes the other way.
env::awaitable<Reply> Reconciliation::claim(std::string movement, const char* way) {
  Command claiming = SessionPut{std::string(kLedgerItself), "claim/" + movement, 1, way};
  const Reply reply = co_await propose(std::move(claiming));
  co_return reply.status != 409
      ? reply
      : reply_with(409, ErrorView{"conflict",
                                  "Somebody has begun to settle this charge the other way, with a "
                                  "customer or without. Please finish that."});
}

// The lost lottery may have refunded it, or a request that has failed half-way.
env::awaitable<Reply> Reconciliation::credit_unless_refunded(StrayView charge, SettleStray wish) {
  using enum Standing::Is;
  Standing standing;
  if (provider_ != nullptr) {
    PaymentView refund = refund_of(charge);
    standing = co_await provider_->look(std::move(refund));
  }
  if (standing.is == unknown) {
    co_return no_answer();
  }
  if (standing.refunded_in_parts > 0) {
    co_return reply_with(409, ErrorView{"refunded",
                                        "A part of this charge was refunded by hand. Settle it "
                                        "without a customer, which refunds the rest. If that "
                                        "refund fails, its row is listed for you to settle."});
  }
  if (standing.is != absent && standing.is != failed) {
    probe::hit<"desk.refunded_charge_is_not_credited">();
    co_return reply_with(409, ErrorView{"refunded",
                                        "The provider has refunded this charge, so the buyer has "
                                        "the money. Settle it without a customer."});
  }
  if (standing.is == absent) {
    const Reply claimed = co_await claim(charge.movement, "balance");
    if (claimed.status != 200) {
      co_return claimed;
    }
  }
  co_return co_await propose(std::move(wish));
}

// The refund is booked before its row can turn up as another stray.
env::awaitable<Reply> Reconciliation::refund_and_settle(StrayView charge, SettleStray wish) {
  using enum Standing::Is;
  const std::optional<bool> is_known = co_await has_payment(charge.payment, charge.object);
  if (!is_known || provider_ == nullptr) {
    co_return no_answer();
  }
  if (!*is_known) {
    const PaymentView refund = refund_of(charge);
    Standing standing = co_await provider_->look(refund);
    const std::int64_t rest = charge.amount - standing.refunded_in_parts;
    if (rest <= 0) {
      co_return co_await propose(std::move(wish));
    }
    if (standing.is == absent) {
      const Reply claimed = co_await claim(charge.movement, "card");
      if (claimed.status != 200) {
        co_return claimed;
      }
      standing = co_await provider_->make(refund);
    }
    if (standing.is == unknown) {
      co_return no_answer();
    }
    if (standing.is == absent || standing.is == failed) {
      co_return reply_with(409,
                           ErrorView{"not_refundable",
                                     "The provider does not refund this charge. If it is disputed, "
                                     "try again when the dispute has ended. If its refund has "
                                     "failed, name the customer to put it on a balance."});
    }
    probe::hit<"desk.stray_charge_refunded">();
    if (!standing.movement.empty()) {
      RecordStray row{standing.movement, "refund", refund.payment, standing.object, rest};
      const Reply booked = co_await record_and_settle(std::move(row), wish);
      if (booked.status != 200) {
        co_return booked;
      }
    }
  }
  co_return co_await propose(std::move(wish));
}

// Whether a charge of the books has this intent, so that it has bought a ticket or is refunded
// anyway.
env::awaitable<std::optional<bool>> Reconciliation::has_payment(std::string key,
                                                                std::string object) {
  std::string reference = reference_in(key);
  const env::Result<LedgerReply> money = co_await ledger_.money(std::move(reference));
  if (!money) {
    co_return std::nullopt;
  }
  co_return money->status == 200 &&
      std::ranges::count(rpc::decode_known<MoneyView>(money->body).payments, object,
                         &PaymentView::intent) != 0;
}

// A payout of the backup is known by its key and its time, whether or not it has an outcome yet.
env::awaitable<std::optional<std::int64_t>> Reconciliation::book_lost_payouts(std::int64_t since_us,
                                                                              ConfirmRestore wish) {
  const std::optional<std::vector<PayoutMade>> made = co_await provider_->payouts_since(since_us);
  if (!made) {
    co_return std::nullopt;
  }
  std::int64_t booked = 0;
  for (const PayoutMade& payout : *made) {
    const env::Result<LedgerReply> money = co_await ledger_.money(payout.reference);
    if (!money) {
      co_return std::nullopt;
    }
    if (money->status == 200 &&
        std::ranges::count(rpc::decode_known<MoneyView>(money->body).payments, payout.since_us,
                           &PaymentView::since_us) != 0) {
      continue;
    }
    SettleStray settling{"", payout.user, wish.staff, wish.reason};
    env::awaitable<Reply> booking =
        payout.user.empty() ? propose(payout.row) : record_and_settle(payout.row, settling);
    const Reply reply = co_await std::move(booking);
    if (reply.status != 200) {
      co_return std::nullopt;
    }
    booked += payout.user.empty() ? 0 : 1;
  }
  co_return booked;
}

// Cashiers read it too, so some rows may be refused as out of turn.
env::awaitable<bool> Reconciliation::read_list_to_its_end() {
  for (;;) {
    env::Result<ProviderView> used = co_await ledger_.provider();
    if (!used || used->since_us == 0) {
      co_return false;
    }
    const std::optional<std::vector<RecordMovement>> rows =
        co_await provider_->movements(std::move(*used));
    if (!rows || rows->empty()) {
      co_return rows.has_value();
    }
    Proposals facts(rows->begin(), rows->end());
    const std::vector<env::Result<LedgerReply>> replies =
        co_await ledger_.propose(std::move(facts));
    if (!replies.front() || replies.front()->status == 400) {
      co_return false;
    }
  }
}

// The provider may list a charge long after it has made it. Its row then makes no second stray.
env::awaitable<bool> Reconciliation::record_unlisted_charges(std::int64_t since_us) {
  const std::optional<MovementRows> charges = co_await provider_->latest_charges(since_us);
  if (!charges) {
    co_return false;
  }
  for (const RecordMovement& charge : charges->rows) {
    std::string reference = reference_in(charge.payment);
    const env::Result<LedgerReply> money = co_await ledger_.money(std::move(reference));
    if (!money || (money->status != 200 && money->status != kNotFound)) {
      co_return false;
    }
    std::optional<Command> news = news_of(
        charge, money->status == 200 ? rpc::decode_known<MoneyView>(money->body) : MoneyView());
    if (news) {
      const Reply reply = co_await propose(std::move(*news));
      if (reply.status == kUnanswered) {
        co_return false;
      }
    }
  }
  co_return true;
}

// The restored lottery begins no payment before it is confirmed.
env::awaitable<std::optional<bool>> Reconciliation::has_gone_on_since_the_restore() {
  std::string id(kRestoreTimeNote);
  const env::Result<LedgerReply> found = co_await note(std::move(id));
  if (!found || found->status == kNotFound) {  // releases up to 0.5.0 have not noted the time
    co_return found ? std::optional(false) : std::nullopt;
  }
  const std::int64_t restore_us = std::stoll(rpc::decode_known<SessionView>(found->body).data);
  const std::optional<MovementRows> charges = co_await provider_->latest_charges(restore_us);
  const std::optional<std::vector<PayoutMade>> payouts =
      co_await provider_->payouts_since(restore_us);
  if (!charges || !payouts) {
    co_return std::nullopt;
  }
  const auto is_later = [restore_us](const auto& payment) { return payment.since_us > restore_us; };
  if (std::ranges::any_of(charges->rows, is_later) || std::ranges::any_of(*payouts, is_later)) {
    co_return true;
  }
  co_return co_await provider_->call_the_roll(restore_us);
}

env::awaitable<Reply> Reconciliation::confirm(ConfirmRestore wish) {
  std::optional<MattersView> matters = co_await all_strays(&ledger_);
  const env::Result<ProviderView> used = co_await ledger_.provider();
  if (!matters || !used || (used->since_us != 0 && provider_ == nullptr)) {
    co_return no_answer();
  }
  RestoreConfirmed done{matters->restored_us != 0};
  if (!done.was_waiting) {
    co_return reply_with(200, done);
  }
  if (provider_ != nullptr) {
    const std::optional<bool> is_outlived = co_await has_gone_on_since_the_restore();
    if (is_outlived != false) {
      co_return !is_outlived
          ? no_answer()
          : reply_with(409, ErrorView{"not_lost",
                                      "The original lottery has been running after the restore. To "
                                      "confirm this copy would refund its sales. If it has ended "
                                      "for good since, restore the backup again."});
    }
    const std::optional<std::int64_t> booked =
        co_await book_lost_payouts(matters->restored_us, wish);
    const bool are_closed = co_await provider_->close_pages();
    if (!booked || !are_closed) {
      co_return no_answer();
    }
    bool is_read = co_await read_list_to_its_end();
    if (is_read) {
      // Not from before the list is read, or a charge would be booked without its dispute.
      is_read = co_await record_unlisted_charges(std::max(matters->restored_us, used->since_us));
    }
    matters = co_await all_strays(&ledger_);
    if (!is_read || !matters) {
      co_return no_answer();
    }
    done.payouts_booked = *booked;
  }
  if (std::ranges::count(matters->strays, "payout", &StrayView::kind) != 0) {
    co_return reply_with(
        409, ErrorView{"unsettled",
                       "Money was paid out after the backup, and nothing says from whose balance. "
                       "`drawproof payments` lists these payouts. Settle each of them first."});
  }
  co_return co_await settle_lost(std::move(matters->strays), std::move(wish), done);
}

env::awaitable<Reply> Reconciliation::settle_lost(std::vector<StrayView> strays,
                                                  ConfirmRestore wish, RestoreConfirmed done) {
  for (const StrayView& stray : strays) {
    Reply reply;
    // The built-in bank cannot be asked to refund such a row, so it is left for staff.
    const bool is_bank_row = stray.movement.starts_with(kBankRowPrefix);
    if (!is_bank_row && (stray.kind == "charge" || stray.kind == "refund")) {
      SettleStray settling{stray.movement, "", wish.staff, wish.reason};
      env::awaitable<Reply> step =
          stray.kind == "charge" ? refund_and_settle(stray, settling) : propose(settling);
      reply = co_await std::move(step);
    }
    if (reply.status == kUnanswered) {
      co_return reply;
    }
    ++(reply.status != 200      ? done.left
       : stray.kind == "charge" ? done.charges_refunded
                                : done.refunds_booked);
  }
  const Reply reply = co_await propose(std::move(wish));
  co_return reply.status == 200 ? reply_with(200, done) : reply;
}

}  // namespace lottery
