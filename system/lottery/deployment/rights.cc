#include "system/lottery/deployment/rights.h"

#include <algorithm>
#include <initializer_list>
#include <type_traits>
#include <utility>

#include "system/lottery/payments/live_key.h"
#include "system/lottery/protocol/fleet.h"
#include "system/lottery/protocol/protocol.h"

namespace lottery {
namespace {

template <class Value>
bool is_among(const Value& value, std::initializer_list<std::type_identity_t<Value>> values) {
  return std::ranges::find(values, value) != values.end();
}

// Controllers also look for the operators' page.
bool may_read(Role role, const LedgerQuery& query) {
  const std::string_view operation = query.operation;
  switch (role) {
    case Role::edge:
      return is_among(operation, {"news", "topic", "balance"});
    case Role::controller:
      return is_among(operation, {"lock", "plan", "replica", "states", "draw", "figures"}) ||
             (operation == "conduct" && query.user.empty());
    case Role::backoffice:
      return is_among(operation, {"draw", "result", "log_time"}) ||
             (operation == "session" && query.id == kKeyNote);
    case Role::auditor:
      return is_among(operation, {"result", "tickets", "outbox"});
    case Role::ledger:
      return is_among(operation, {"clock", "format", "replica"});
    default:
      return role == Role::app;
  }
}

bool is_for_planners(const Command& command) {
  return std::visit(
      [](const auto& known) {
        if constexpr (requires { known.resource; }) {
          return known.resource == "capacity";
        }
        return false;
      },
      command);
}

bool may_give(Role role, const Command& command) {
  switch (role) {
    case Role::controller:
      return is_for_planners(command);
    case Role::backoffice:
      return is_one_of<OpenDraw, CloseDraw>(command);
    case Role::auditor:
      return is_one_of<AckOutbox>(command);
    default:
      return role == Role::app && !is_for_planners(command) &&
             !is_one_of<OpenDraw, AmendDraw, CloseDraw, ReleaseJob, AckOutbox, MarkRestored>(
                 command);
  }
}

}  // namespace

Rights::Rights(const std::vector<Site>& sites, std::string operators)
    : operators_(std::move(operators)) {
  for (const Site& site : sites) {
    roles_.emplace(site.name, site.role);
  }
}

std::optional<Role> Rights::role_of(const std::string& caller) const {
  const auto found = roles_.find(caller);
  return found == roles_.end() ? std::nullopt : std::optional(found->second);
}

bool Rights::may_connect(const std::string& caller, Role callee, std::uint16_t port) const {
  using enum Role;
  const std::optional<Role> role = role_of(caller);
  if (may_all(caller) || !role) {
    return may_all(caller);
  }
  if (callee == ledger) {
    return port == kReplicaPort ? *role == ledger
                                : port == kLedgerPort && !is_among(*role, {bank, beacon, provider});
  }
  if (callee == edge) {
    return port == kControlPort && *role == controller;
  }
  return port == kHttpPort &&
         ((callee == app && is_among(*role, {edge, bank, controller, ledger})) ||
          (callee == bank && is_among(*role, {app, ledger})) ||
          (callee == beacon && is_among(*role, {app, backoffice})) ||
          (callee == auditor && is_among(*role, {app, ledger})) ||
          (callee == provider && *role == controller));
}

bool Rights::may_ask_ledger(const std::string& caller, const LedgerCall& call) const {
  const std::optional<Role> role = role_of(caller);
  if (may_all(caller) || !role) {
    return may_all(caller);
  }
  if (const auto* query = std::get_if<LedgerQuery>(&call)) {
    return may_read(*role, *query);
  }
  const auto* commands = std::get_if<Proposals>(&call);
  return commands != nullptr &&
         std::ranges::all_of(*commands, [&](const Command& each) { return may_give(*role, each); });
}

bool Rights::may_ask_app(const std::string& caller, std::string_view target) const {
  const Role entitled = target.starts_with("/v1/bank-events") ? Role::bank
                        : target == kProviderHealthPath       ? Role::controller
                        : target == kRecordsPath              ? Role::ledger
                                                              : Role::edge;
  return may_all(caller) || role_of(caller) == entitled;
}

}  // namespace lottery
