// S76: a cashier takes each payment to its next step, and records what it learns. A payment that is
// never made, or is cancelled although the card is good, breaks no rule about money.
//
// Oracle: the steps in docs/explanation/architecture.md, and the provider's answers as the adapter
// reads them. The provider's list is read without gaps, but for rows that it has listed late.
// Blind: whether the adapter reads answers correctly; the content of what is recorded.
#pragma once

#include <set>
#include "properties/monitors/monitor.h"
#include "system/lottery/payments/tracepoints.h"

namespace properties {

class PaymentSteps final : public Monitor {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override;

 private:
  struct Process {
    std::set<std::string_view> allowed;  // as the next step; empty: none is due
    lottery::PaymentView payment;        // which that step is about
  };

  void on_step(const Context& context, std::string_view step, const lottery::PaymentView* payment);
  void allow(const Context& context, std::set<std::string_view> steps,
             const lottery::PaymentView& payment);
  void on_webhook(const Context& context, const lottery::WebhookAnswered& answered);

  PerProcess<Process> processes_;
  std::set<std::string> late_rows_;
};

}  // namespace properties
