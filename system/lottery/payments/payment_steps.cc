#include "system/lottery/payments/payment_steps.h"

#include <array>
#include <utility>

#include "system/probe/invariant.h"

namespace lottery {
namespace {

// A refund or payout is sent only so soon after it was handed out. A process that has stood still
// must not send it under a key that is forgotten by now.
constexpr env::Duration kLeaseIsFresh = std::chrono::seconds(10);

using Do = PaymentStep::Do;
using Is = Standing::Is;

// A decline is no outcome yet: a confirmation that is still on its way might succeed.
PaymentStep cancel_or_end(PaymentView payment, const Standing& standing) {
  const bool can_be_paid = standing.is == Is::unconfirmed || standing.is == Is::waiting;
  if (standing.is == Is::declined || (can_be_paid && !payment.is_wanted)) {
    return {Do::cancel, std::move(payment)};
  }
  return {Do::end, std::move(payment), standing};
}

PaymentStep step_of_stored_charge(PaymentView payment, const Standing& standing) {
  if (standing.is == Is::unconfirmed && payment.is_wanted) {
    return {Do::confirm, std::move(payment)};
  }
  return cancel_or_end(std::move(payment), standing);
}

}  // namespace

std::string_view name_of(PaymentStep::Do what) {
  constexpr std::array<std::string_view, 4> kNames{"make", "look", "confirm", "cancel"};
  return kNames.at(static_cast<std::size_t>(what));
}

env::awaitable<Standing> ask(PaymentProvider& provider, const PaymentStep& step,
                             std::int32_t spent_keys) {
  const PaymentView& payment = step.payment;
  const bool is_charge = payment.kind == "charge";
  invariant(!payment.payment.empty(), "the provider is asked under an idempotency key");
  if (step.what == Do::look) {
    return provider.look(payment);
  }
  if (step.what == Do::make) {
    invariant(implies(is_charge, payment.object.empty()),
              "a charge that has its id is not made again");
    invariant(implies(!is_charge, payment.is_wanted),
              "a refund or payout that has ended is not sent");
    return payment.kind == "refund" ? provider.refund(payment, spent_keys) : provider.make(payment);
  }
  invariant(is_charge, "only a charge is confirmed or cancelled");
  invariant(!payment.object.empty(),
            "a payment's id is stored before it is confirmed or cancelled");
  invariant(implies(step.what == Do::confirm, payment.is_wanted),
            "a charge that was given up is not confirmed");
  return step.what == Do::confirm ? provider.confirm(payment) : provider.cancel(payment);
}

// A refund or payout is looked for also the first time: a ledger that was restored does not know
// what it has sent. Free tickets move no money, and a provider would refuse the amount.
PaymentStep first_step(PaymentView payment) {
  if (payment.amount == 0) {
    const std::string id = "free-" + payment.payment;
    return {Do::end, std::move(payment), {Is::succeeded, id, id}};
  }
  const bool is_new_charge = payment.kind == "charge" && payment.object.empty();
  return {is_new_charge ? Do::make : Do::look, std::move(payment)};
}

PaymentStep after_answer(PaymentStep step, const Standing& answer, env::Duration taken) {
  PaymentView& payment = step.payment;
  if (payment.kind != "charge") {
    const bool is_fresh = taken < kLeaseIsFresh;
    if (step.what == Do::look && answer.is == Is::absent && payment.is_wanted && is_fresh) {
      return {Do::make, std::move(payment)};
    }
  } else if (step.what == Do::make && !answer.object.empty()) {
    return {Do::store, std::move(payment), answer};
  } else if (step.what == Do::look) {
    return step_of_stored_charge(std::move(payment), answer);
  } else if (step.what == Do::confirm) {
    return cancel_or_end(std::move(payment), answer);
  }
  return {Do::end, std::move(payment), answer};
}

PaymentStep after_store(PaymentStep step, const std::optional<PaymentView>& stored) {
  if (!stored || stored->object != step.standing.object ||
      (step.standing.is == Is::waiting && stored->is_wanted)) {
    return {Do::end, std::move(step.payment), {Is::absent}};  // there is nothing more to tell
  }
  return step_of_stored_charge(*stored, step.standing);
}

bool is_news(const PaymentView& payment, const Standing& standing) {
  return standing.is != Is::unknown && standing.is != Is::absent &&
         (fact_of("", 0, standing).state != "open" || standing.url != payment.url ||
          (payment.kind == "refund" && payment.object.empty()));
}

std::optional<RecordStray> matter_of(const PaymentView& payment, const Standing& standing) {
  if (!standing.is_unfunded) {
    return std::nullopt;
  }
  return RecordStray{unfunded_id(payment.reference), std::string(kUnfundedPayout), payment.payment,
                     "", payment.amount};
}

}  // namespace lottery
