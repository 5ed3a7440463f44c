// What workers, buyers and staff read about payments, mostly those that go through a provider.
#include "system/lottery/rules/ledger_state.h"

namespace lottery {

ProviderView LedgerState::provider(std::int64_t now_us) {
  ProviderView view = payments_.provider();
  view.is_due = !provider_lane_.due(now_us, 1).empty();
  return view;
}

bool LedgerState::is_restored() { return conduct_.rules().restored_us != 0; }

std::string LedgerState::restrained(std::int64_t now_us) {
  for (const std::string& user : purchases_.payers_with_note(standing_note(""))) {
    const StandingView own = conduct_.standing(user);
    if (now_us < own.break_until_us || !own.blocked.empty()) {
      return user;
    }
  }
  return {};
}

std::optional<ConfirmationView> LedgerState::confirmation(std::string_view user,
                                                          std::string_view purchase) {
  const std::optional<Purchase> found = purchases_.find(purchase);
  if (!found || found->user != user) {
    return std::nullopt;
  }
  const std::optional<Payment> payment = payments_.find(found->bank_key);
  const bool is_wanted = payment && view_of(*payment, &*found, nullptr, last_now_us_).is_wanted;
  const bool is_stopped = !conduct_.rules().sales_stopped.empty();
  return ConfirmationView{is_wanted && !is_stopped ? payment->url : std::string()};
}

MattersView LedgerState::matters(std::int64_t now_us, std::int64_t skip) {
  MattersView view{disputes_.undecided(kMattersAtOnce, skip),
                   {},
                   corrections_.strays(kMattersAtOnce, skip),
                   conduct_.rules().restored_us};
  for (const Payment& payment : payments_.overdue(now_us, kMattersAtOnce, skip)) {
    view.doubts.push_back(provider_lane_.view(payment, now_us));
  }
  return view;
}

MovementRows LedgerState::unbooked(MovementRows listed) {
  std::erase_if(listed.rows,
                [this](const RecordMovement& row) { return movements_.is_booked(row); });
  return listed;
}

std::optional<MoneyView> LedgerState::money(const std::string& reference) {
  if (const std::optional<PayoutView> payout = payouts_.find(reference)) {
    MoneyView view{reference, payout->user, payout->state, payout->amount, false, {}, {}};
    for (const Payment& payment : payments_.of(reference)) {
      view.payments.push_back(provider_lane_.view(payment, last_now_us_));
      if (payment.is_open() && payment.sends > 0) {
        view.returnable_from_us = payment.until_us + payments_.provider().keys_kept_us / 2;
      }
    }
    return view;
  }
  std::optional<Purchase> purchase = purchases_.find(reference);
  store::Database* const old = purchase ? nullptr : old_purchases_.look_at(reference);
  if (old != nullptr) {
    purchase = PurchaseTable(*old).find(reference);
  }
  if (!purchase) {
    return std::nullopt;
  }
  MoneyView view{reference,
                 purchase->user,
                 std::string(name_of(purchase->state)),
                 purchase->price,
                 books_.amount_of(goodwill_transfer(reference)).has_value(),
                 {},
                 disputes_.of(reference)};
  for (const Payment& payment : PaymentTable(old != nullptr ? *old : database_).of(reference)) {
    view.payments.push_back(view_of(payment, &*purchase, nullptr, last_now_us_));
  }
  return view;
}

}  // namespace lottery
