#include "properties/lottery/universe/calls.h"

#include <variant>

#include "simnet/call_faults.h"
#include "system/lottery/deployment/sites.h"
#include "system/lottery/protocol/ledger_call.h"
#include "system/lottery/protocol/protocol.h"
#include "system/rpc/codec.h"
#include "system/rpc/frame.h"

namespace properties {
namespace {

using lottery::Role;
using Patterns = std::vector<std::string>;

std::string name_of_ledger_call(const lottery::LedgerCall& call) {
  if (const auto* query = std::get_if<lottery::LedgerQuery>(&call)) {
    return "read " + query->operation;
  }
  const auto* commands = std::get_if<lottery::Proposals>(&call);
  if (commands == nullptr) {
    return "change members";
  }
  std::string names;
  for (const lottery::Command& command : *commands) {
    const std::string_view type = std::visit([](const auto& each) { return each.kType; }, command);
    names.append("propose ").append(type).append("\n");
  }
  return names;
}

// The calls of a payment and those that record it.
std::vector<Patterns> money_calls(const Scenario& scenario) {
  if (!scenario.size.payments) {
    return {{"POST /v1/charges", "GET /v1/outcomes/*", "propose record_charge",
             "propose lease_bank_calls"},
            {"POST /v1/refunds", "POST /v1/payouts", "GET /v1/outcomes/*", "propose record_refund",
             "propose record_payout"},
            {"POST /v1/charges", "GET /v1/settlement", "propose record_settlement",
             "propose end_bank_calls"}};
  }
  return {{"POST /v1/payment_intents", "POST /v1/checkout/sessions", "POST */confirm",
           "POST */cancel", "POST */expire", "GET /v1/payment_intents/*",
           "GET /v1/checkout/sessions/*", "propose record_payment"},
          {"POST /v1/refunds", "GET /v1/refunds*", "POST /v1/transfers", "GET /v1/transfers*",
           "GET /v1/disputes", "propose record_payment", "propose lease_payments"},
          {"GET /v1/balance_transactions", "GET /v1/payment_intents*", "GET /v1/payouts*",
           "read provider", "propose record_movement", "propose record_dispute",
           "propose use_provider"}};
}

// The calls that a user's request consists of, on its way to an edge and on to an app server.
Patterns request_calls() {
  return {"POST /v1/holds",   "POST */pay",         "POST */cancel",      "POST */spend",
          "POST /v1/payouts", "GET /v1/purchases*", "PUT /v1/sessions/*", "GET /v1/sessions/*",
          "GET /v1/draws/*",  "GET /v1/results/*"};
}

}  // namespace

std::string name_call(std::uint16_t port, std::string_view bytes) {
  constexpr std::size_t kBefore_bytes = 4 + rpc::kTimeLeft_bytes;  // with the frame's length
  if (port != lottery::kLedgerPort || bytes.size() <= kBefore_bytes) {
    return simnet::name_http_call(port, bytes);
  }
  try {
    return name_of_ledger_call(lottery::decode_call(bytes.substr(kBefore_bytes)));
  } catch (const rpc::CodecError&) {
    return {};  // it is longer than one write
  }
}

std::vector<faults::CallTarget> money_calls_of(const Scenario& scenario) {
  std::vector<faults::CallTarget> all;
  for (Patterns& calls : money_calls(scenario)) {
    all.push_back({scenario.servers(Role::app), std::move(calls)});
  }
  return all;
}

std::vector<faults::CallTarget> network_calls_of(const Scenario& scenario) {
  std::vector<faults::CallTarget> all = money_calls_of(scenario);
  const auto add = [&](const std::vector<std::string>& hosts, Patterns calls) {
    if (!hosts.empty()) {
      all.push_back({hosts, std::move(calls)});
    }
  };
  const std::vector<std::string> apps = scenario.servers(Role::app);
  add(apps, {"propose hold", "propose pay", "propose cancel", "propose spend", "propose withdraw",
             "propose session_put", "read outcome", "read purchase", "read session"});
  add(apps, {"propose *_lock", "propose close_draw*", "propose seal_draw", "propose draw_numbers",
             "propose publish_draw", "GET /v1/rounds/*", "GET /v1/manifests/*", "read draw"});
  add(apps, {"propose *_job*", "propose record_wins", "propose credit_prizes", "read wins_task",
             "read tickets"});
  add(apps, {"propose refund_purchase", "propose return_payout", "propose decide_dispute",
             "propose expire_holds", "propose set_limit", "propose take_break", "read due",
             "read confirmation", "read payout", "read balance"});
  add(scenario.servers(scenario.size.payments ? Role::payments : Role::bank), {"POST *-events"});
  add(scenario.player_hosts(), {"POST *", "GET *"});
  if (scenario.holders > 0) {
    add(apps, {"propose session_put", "read session"});
    add(scenario.servers(Role::edge),
        {"PUT */account-*", "GET */account-*", "PUT */guard-*", "GET */guard-*", "PUT */ended-*",
         "GET */ended-*", "POST /v1/accounts/*"});
  }
  if (scenario.clerks > 0) {
    add(apps, {"read conduct", "read matters", "read money", "read topic", "read under_way",
               "propose mark_account", "propose correct_result"});
  }
  add(scenario.phone_hosts(), {"GET /v1/live", "GET /v1/results/*"});
  add(scenario.clients(), request_calls());
  add(scenario.servers(Role::edge), request_calls());
  add(scenario.servers(Role::backoffice),
      {"propose *_draw", "propose *_lock", "propose correct_result", "propose release_job",
       "read *", "GET *", "POST *"});
  add(scenario.servers(Role::auditor), {"propose ack_outbox", "read *"});
  add(scenario.servers(Role::controller),
      {"propose *_lock", "propose put_plan", "read *", "PUT /v1/fleet"});
  return all;
}

std::vector<faults::CallTarget> disk_calls_of(const Scenario& scenario) {
  const Patterns database{"sync *.db",         "write *.db",      "read *.db",
                          "sync *-journal",    "write *-journal", "read *-journal",
                          "truncate *-journal"};
  // A process stops at its first error, so calls that are made often must not hide the others.
  const std::vector<std::string> ledgers = scenario.servers(Role::ledger);
  std::vector<faults::CallTarget> all{
      {ledgers, database},
      {ledgers,
       {"sync log-[12]", "write log-[12]", "read log-[12]", "truncate log-[12]", "sync log-head",
        "write log-head"}},
      {ledgers, {"sync log-past-*", "write log-past-*", "* log-founders"}},
      {ledgers, {"* log-checkpoint", "* log-arriving*"}}};
  if (scenario.archive_after_s != 0) {
    all.push_back({ledgers, {"sync archive-*", "write archive-*", "read archive-*"}});
  }
  all.push_back({scenario.servers(Role::provider), {"sync fleet.json", "write fleet.json"}});
  for (const Role role : {Role::bank, Role::payments, Role::auditor}) {
    all.push_back({scenario.servers(role), database});
  }
  return all;
}

}  // namespace properties
