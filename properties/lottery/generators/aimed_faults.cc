#include "properties/lottery/generators/aimed_faults.h"

#include <algorithm>
#include <array>

namespace properties {
namespace {

using faults::CallEffect;
using faults::CallMoment;
using lottery::Role;

constexpr std::int64_t kBrief_ms = 1000;

struct CallSite {
  Role callee = Role::ledger;
  const char* operation = "";
};

// A site that is listed twice is drawn twice as often.
constexpr auto kSitesWithBank = std::to_array<CallSite>({
    {.callee = Role::bank, .operation = "POST /v1/charges"},
    {.callee = Role::bank, .operation = "POST /v1/charges"},
    {.callee = Role::bank, .operation = "POST /v1/refunds"},
    {.callee = Role::bank, .operation = "POST /v1/payouts"},
    {.callee = Role::bank, .operation = "GET /v1/outcomes/{id}"},
    {.callee = Role::ledger, .operation = "record_charge"},
    {.callee = Role::ledger, .operation = "lease_bank_calls"},
    {.callee = Role::ledger, .operation = "pay"},
});
constexpr auto kSitesWithProvider = std::to_array<CallSite>({
    {.callee = Role::payments, .operation = "POST /v1/payment_intents/{id}/confirm"},
    {.callee = Role::payments, .operation = "POST /v1/payment_intents"},
    {.callee = Role::payments, .operation = "POST /v1/payment_intents/{id}/cancel"},
    {.callee = Role::payments, .operation = "GET /v1/payment_intents/{id}"},
    {.callee = Role::payments, .operation = "POST /v1/refunds"},
    {.callee = Role::payments, .operation = "POST /v1/transfers"},
    {.callee = Role::ledger, .operation = "record_payment"},
    {.callee = Role::ledger, .operation = "lease_payments"},
});

struct CallAction {
  CallMoment moment = CallMoment::answer;
  CallEffect effect = CallEffect::lose;
  faults::Kind kind = faults::Kind::call_error;  // any other strikes the caller
  std::int64_t status = 0;
};

constexpr auto kActions = std::to_array<CallAction>({
    {.moment = CallMoment::answer, .effect = CallEffect::lose},
    {.moment = CallMoment::request, .effect = CallEffect::lose},
    {.moment = CallMoment::answer, .effect = CallEffect::hold},
    {.moment = CallMoment::request, .effect = CallEffect::hold},
    {.moment = CallMoment::answer, .kind = faults::Kind::crash},
    // These need HTTP.
    {.moment = CallMoment::answer, .effect = CallEffect::error, .status = 500},
    {.moment = CallMoment::request, .effect = CallEffect::error, .status = 500},
    {.moment = CallMoment::request, .effect = CallEffect::error_and_hold, .status = 500},
});
// A call to the ledger meets one of the first five actions, or in two of seven cases a power cut.
constexpr std::size_t kActionsAtLedger = 5;
constexpr std::size_t kPowerCutsAtLedger = 2;

// The lottery assumes that no request is under way for half the life of an idempotency key.
std::int64_t hold_ms(const Scenario& scenario) {
  constexpr std::int64_t kBeyondTimeouts_ms = 11'000;
  const std::int64_t kept_s =
      scenario.size.payments ? scenario.provider_keys_kept_s : scenario.bank_keys_kept_s;
  return kept_s == 0 ? kBeyondTimeouts_ms : std::min(kBeyondTimeouts_ms, kept_s * 1000 / 4);
}

// The replica loses power in one of the disk calls with which it stores and applies a command that
// moves tickets or money.
faults::Fault power_cut_at_command(const parts::AimedFault& aimed, const Scenario& scenario) {
  constexpr std::size_t kDiskCallsOfCommand = 30;
  const std::size_t choice = aimed.action / (kActionsAtLedger + kPowerCutsAtLedger);
  const char* const record = scenario.size.payments ? "record_payment" : "record_charge";
  faults::Fault fault;
  fault.kind = faults::Kind::power_cut;
  fault.hosts = scenario.servers(Role::ledger);
  fault.value = static_cast<std::int64_t>(1 + (choice % kDiskCallsOfCommand));
  fault.for_ms = kBrief_ms;
  fault.at_call = {.callers = scenario.servers(Role::app),
                   .callees = fault.hosts,
                   .operation = choice / kDiskCallsOfCommand % 2 == 0 ? "hold" : record,
                   .number = aimed.number,
                   .moment = CallMoment::request};
  return fault;
}

}  // namespace

faults::Fault fault_of(const parts::AimedFault& aimed, const Scenario& scenario) {
  const auto& sites = scenario.size.payments ? kSitesWithProvider : kSitesWithBank;
  const CallSite& site = sites.at(aimed.site % sites.size());
  const bool is_at_ledger = site.callee == Role::ledger;
  const std::size_t choice =
      aimed.action % (is_at_ledger ? kActionsAtLedger + kPowerCutsAtLedger : kActions.size());
  if (is_at_ledger && choice >= kActionsAtLedger) {
    return power_cut_at_command(aimed, scenario);
  }
  const CallAction& action = kActions.at(choice);
  const bool holds =
      action.effect == CallEffect::hold || action.effect == CallEffect::error_and_hold;
  faults::Fault fault;
  fault.kind = action.kind;
  fault.hosts = scenario.servers(Role::app);
  fault.effect = action.effect;
  fault.value = action.status;
  fault.for_ms = holds ? hold_ms(scenario) : kBrief_ms;
  fault.at_call = {.callers = fault.hosts,
                   .callees = scenario.servers(site.callee),
                   .operation = site.operation,
                   .number = aimed.number,
                   .moment = action.moment};
  return fault;
}

}  // namespace properties
