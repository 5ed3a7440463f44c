// S76: a cashier takes each payment to its next step, and records what it learns. A payment that is
// never made, or is cancelled although the card is good, breaks no rule about money.
//
// Oracle: the steps in docs/lottery/architecture.md, and the provider's answers as the adapter
// reads them. The provider's list is read without gaps, but for rows that it has listed late.
// Blind: whether the adapter reads answers correctly; the content of what is recorded.
#include <set>

#include "properties/lottery/monitors/monitor.h"
#include "system/bank/tracepoints.h"
#include "system/lottery/payments/tracepoints.h"
#include "system/rpc/parse.h"

namespace properties {
namespace {

using AllowedSteps = std::set<std::string_view>;
constexpr std::string_view kNoStep = "none";

AllowedSteps last_step(const lottery::ProviderAnswered& answer) {
  using enum lottery::Standing::Is;
  const lottery::Standing::Is is = answer.standing.is;
  if (is == unknown || is == absent) {
    return {kNoStep};
  }
  if (is == succeeded || is == failed || is == disputed || answer.payment.object.empty()) {
    return {"record"};
  }
  if (answer.step == "cancel") {  // the URL may have been recorded a moment ago
    return {"record", kNoStep};
  }
  return {answer.standing.url != answer.payment.url ? "record" : kNoStep};
}

AllowedSteps next_of_charge(const lottery::ProviderAnswered& answer) {
  using enum lottery::Standing::Is;
  const lottery::Standing::Is is = answer.standing.is;
  if (answer.step == "look" && is == unconfirmed && answer.payment.is_wanted) {
    return {"confirm"};
  }
  const bool must_end =
      is == declined || (!answer.payment.is_wanted && (is == unconfirmed || is == waiting));
  return must_end && (answer.step == "look" || answer.step == "confirm") ? AllowedSteps{"cancel"}
                                                                         : last_step(answer);
}

AllowedSteps next_of(const lottery::ProviderAnswered& answer) {
  if (answer.payment.kind == "charge") {
    return next_of_charge(answer);
  }
  if (answer.step != "look" || answer.standing.is != lottery::Standing::Is::absent ||
      !answer.payment.is_wanted) {
    return last_step(answer);
  }
  // A cashier that has stood still since it asked for the lease must not send: the key may be
  // forgotten, or the payout returned.
  const bool is_stale = answer.lease_age >= std::chrono::seconds(10);
  return {is_stale ? kNoStep : "make"};
}

}  // namespace

class PaymentSteps final : public Monitor {
 public:
  // The search behind the cursor would find a skipped row, but only later and only so far back.
  void on_event(simnet::Time at, const env::EventRef& /*event*/,
                const Evidence& evidence) override {
    const Reference& reference = evidence.reference;
    if (evidence.outside == nullptr || reference.folded().empty()) {
      return;
    }
    const auto cursor = reference.provider_rows().find(reference.state().provider().cursor);
    if (cursor == reference.provider_rows().end()) {
      return;
    }
    for (const std::string& unread : reference.unread_rows()) {
      expect(reference.provider_rows().at(unread).sequence > cursor->second.sequence ||
                 late_rows_.contains(unread),
             at, "the provider's list is read up to {}, without {}", cursor->first, unread);
    }
  }

  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override {
    if (const auto* taken = point.as<lottery::PaymentTaken>()) {
      const bool is_new = taken->payment.kind == "charge" && taken->payment.object.empty();
      const bool is_free = taken->payment.amount == 0;  // a provider would refuse it
      allow(context, {is_free ? "record" : is_new ? "make" : "look"}, taken->payment);
    } else if (const auto* answer = point.as<lottery::ProviderAnswered>()) {
      allow(context, next_of(*answer), answer->payment);
    } else if (const auto* recorded = point.as<lottery::ObjectRecorded>()) {
      const lottery::PaymentView stored = recorded->stored.value_or(lottery::PaymentView());
      allow(context,
            stored.object == recorded->made.object
                ? next_of_charge({"look", stored, recorded->made})
                : AllowedSteps{kNoStep},
            stored);
    } else if (const auto* began = point.as<lottery::PaymentStepBegan>()) {
      on_step(context, began->step, &began->payment);
    } else if (point.as<lottery::PaymentLeft>() != nullptr) {
      on_step(context, kNoStep, nullptr);
    } else if (const auto* answered = point.as<lottery::WebhookAnswered>()) {
      on_webhook(context, *answered);
    } else if (const auto* late = point.as<bank::RowListedLate>()) {
      late_rows_.insert(late->movement);
    }
  }

 private:
  struct Process {
    std::set<std::string_view> allowed;  // as the next step; empty: none is due
    lottery::PaymentView payment;        // which that step is about
  };

  void on_step(const Context& context, std::string_view step, const lottery::PaymentView* payment) {
    const Process own = std::exchange(processes_.of(context.host), {});
    require(context, own.allowed.contains(step),
            "the next step of a payment follows from the last answer",
            std::string(step) + " instead of " +
                std::string(own.allowed.empty() ? kNoStep : *own.allowed.begin()) + " for " +
                (payment == nullptr ? own.payment : *payment).payment);
    require(context,
            payment == nullptr || (payment->payment == own.payment.payment &&
                                   (step == "record" || payment->object == own.payment.object)),
            "each step names the object that the ledger has", own.payment.payment);
  }

  void allow(const Context& context, AllowedSteps steps, const lottery::PaymentView& payment) {
    Process& own = processes_.of(context.host);
    require(context, own.allowed.empty(), "no step of a payment is left out", own.payment.payment);
    own = {std::move(steps), payment};
  }

  // The provider does not send an event again after a 200.
  void on_webhook(const Context& context, const lottery::WebhookAnswered& answered) {
    if (answered.ledger_status != 0) {
      require(context, answered.status == (answered.ledger_status < 500 ? 200 : 503),
              "a webhook is acknowledged if the ledger has answered");
      return;
    }
    const rpc::Json body = rpc::try_parse(answered.body);
    if (!body.is_object()) {
      return;
    }
    const auto member = [&body](const std::string& name) {
      return body.value(rpc::Json::json_pointer("/data/object/" + name), rpc::Json());
    };
    const bool is_dispute = member("object") == "dispute";
    const bool is_failed_refund = member("object") == "refund" &&
                                  (member("status") == "failed" || member("status") == "canceled");
    require(context, answered.status < 500 || is_dispute || is_failed_refund,
            "only a webhook that needs a call can fail");
    if (answered.status != 200 ||
        (!is_dispute && member("status") != "succeeded" && member("status") != "canceled")) {
      return;
    }
    const rpc::Json id = member(is_dispute ? "payment_intent" : "id");
    for (const auto& [key, payment] : context.reference.state().payments()) {
      require(
          context, payment.kind != "charge" || id != (is_dispute ? payment.intent : payment.object),
          "a webhook with an outcome or a dispute is acknowledged only once it is recorded", key);
    }
  }

  PerProcess<Process> processes_;
  std::set<std::string> late_rows_;
};

template Checker make_property<PaymentSteps>(const SharedEvidence&);

}  // namespace properties
