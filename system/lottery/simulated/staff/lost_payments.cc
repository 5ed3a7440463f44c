#include "system/lottery/simulated/staff/lost_payments.h"

#include <array>
#include <utility>

#include "system/lottery/protocol/events.h"
#include "system/lottery/protocol/restore_events.h"
#include "system/rpc/codec.h"

namespace lottery {
namespace {

constexpr std::array<std::string_view, 4> kNeighboursCards{"acct_other", kAtProvider,
                                                           "pm_card_visa", "pm_card_createDispute"};

PaymentOptions of_neighbour(PaymentOptions options) {
  options.lottery = "another-" + options.lottery;
  return options;
}

}  // namespace

// No log has an entry 0.
PaymentView invent_payment(env::Env& env, const std::string& kind) {
  const bool is_payout = kind == "payout";
  PaymentView payment;
  payment.kind = kind;
  payment.reference =
      (is_payout ? "w0." : "p0.") + std::to_string(1 + env.random("lost.id") % 1'000'000'000);
  payment.payment = kind + "-" + payment.reference + (is_payout ? "" : "-1");
  payment.since_us = env::to_unix_us(env.wall_now());
  payment.amount = 50 + static_cast<std::int64_t>(env.random("lost.amount") % 200);
  return payment;
}

LostPayments::LostPayments(env::Env& env, const PaymentOptions& options)
    : env_(env), provider_(env, options), neighbour_(env, of_neighbour(options)) {}

PaymentView LostPayments::announce(const std::string& kind, std::string user) {
  PaymentView payment = invent_payment(env_, kind);
  payment.user = std::move(user);
  const PaymentLost lost{kind, payment.reference, payment.user};
  env_.emit(lost);
  return payment;
}

env::awaitable<void> LostPayments::make_some(std::string user) {
  for (std::uint64_t left = 1 + env_.random("lost.count") % 4; left > 0; --left) {
    const std::uint64_t choice = env_.random("lost.kind") % 7;
    if (choice < 4) {
      co_await charge(choice == 0, std::string());
    } else if (choice == 4) {
      co_await open_checkout();
    } else {
      std::string named = choice == 5 ? user : "";  // 9323a4c names none
      co_await pay_out(std::move(named), true);
    }
  }
}

env::awaitable<void> LostPayments::make_one_of_each(std::string user) {
  const std::uint64_t choice = env_.random("lost.kind");
  co_await charge(choice % 4 == 0, std::string());
  co_await open_checkout();
  co_await pay_out(std::move(user), choice / 4 % 4 != 0);
}

env::awaitable<void> LostPayments::make_all(std::string user) {
  for (const bool is_refunded : {false, true}) {
    for (const char* const name : {"pm_card_visa", "pm_refundFail", "pm_card_createDispute"}) {
      std::string card = name;
      co_await charge(is_refunded, std::move(card));
    }
  }
  co_await open_checkout();
  for (const bool is_named : {true, false}) {
    co_await pay_out(user, is_named);
  }
  for (const std::string_view name : kNeighboursCards) {
    std::string card(name);
    co_await pay_as_neighbour(std::move(card));
  }
}

env::awaitable<bool> LostPayments::leave_a_record(bool is_of_neighbour) {
  PaymentView payment = announce("charge", "");
  payment.card = "pm_card_visa";
  Stripe& account = is_of_neighbour ? neighbour_ : provider_;
  const Standing made = co_await account.make(payment);
  co_return made.is == Standing::Is::unconfirmed;
}

env::awaitable<void> LostPayments::open_checkout() {
  PaymentView checkout = announce("charge", "");
  checkout.card = kAtProvider;
  const Standing made = co_await provider_.make(checkout);
  checkout.object = made.object;
  if (made.is == Standing::Is::waiting) {
    checkouts_.push_back(std::move(checkout));
  }
}

env::awaitable<void> LostPayments::pay_out(std::string user, bool is_named) {
  PaymentView payout = announce("payout", std::move(user));
  payout.user = is_named ? payout.user : "";
  payout.card = "acct_lost";
  const Standing made = co_await provider_.make(payout);
  if (made.is == Standing::Is::succeeded) {
    payouts_.push_back(payout.reference);
  }
}

env::awaitable<void> LostPayments::charge(bool is_refunded, std::string card) {
  PaymentView payment = announce("charge", "");
  if (card.empty()) {
    card = env_.random("lost.card") % 5 == 0 ? "pm_refundFail" : "pm_card_visa";
  }
  payment.card = std::move(card);
  Standing standing = co_await provider_.make(payment);
  if (standing.is != Standing::Is::unconfirmed) {
    co_return;
  }
  payment.object = payment.intent = standing.object;
  standing = co_await provider_.confirm(payment);
  if (!is_refunded || standing.is != Standing::Is::succeeded) {
    co_return;
  }
  payment.kind = "refund";
  payment.payment = "refund-" + payment.reference;
  standing = co_await provider_.make(payment);
  if (!standing.movement.empty()) {
    const PaymentLost lost{payment.kind, payment.reference, ""};
    env_.emit(lost);
  }
}

env::awaitable<void> LostPayments::let_neighbour_pay() {
  return pay_as_neighbour(
      std::string(kNeighboursCards.at(env_.random("lost.neighbour") % kNeighboursCards.size())));
}

env::awaitable<void> LostPayments::pay_as_neighbour(std::string card) {
  PaymentView payment = invent_payment(env_, card.starts_with("acct_") ? "payout" : "charge");
  payment.card = std::move(card);
  const NeighbourPays pays{payment.reference};
  env_.emit(pays);
  const Standing made = co_await neighbour_.make(payment);
  if (made.is == Standing::Is::unconfirmed) {
    payment.object = made.object;
    co_await neighbour_.confirm(payment);
  }
}

env::awaitable<void> LostPayments::report_confirmed() {
  RestoreEnded ended{std::exchange(payouts_, {})};
  const std::vector<PaymentView> checkouts = std::exchange(checkouts_, {});
  for (const PaymentView& checkout : checkouts) {
    const Standing standing = co_await provider_.look(checkout);
    ended.open_pages += standing.is == Standing::Is::waiting ? 1 : 0;
  }
  env_.emit(ended);
}

env::awaitable<bool> lose_charge_at_bank(env::Env* env, traffic::HttpCaller* bank) {
  const PaymentView charge = invent_payment(*env, "charge");
  const PaymentLost lost{charge.kind, charge.reference, ""};
  env->emit(lost);
  rpc::HttpRequest request{"POST", "/v1/charges"};
  request.headers.emplace(kKeyHeader, charge.payment);
  request.body = rpc::encode(BankRequest{charge.reference, charge.amount, "tok_visa"});
  const traffic::HttpCaller::Outcome outcome =
      co_await bank->ask(0, std::move(request), env->now() + std::chrono::seconds(5));
  co_return outcome.response&& outcome.response->status == 200;
}

}  // namespace lottery
