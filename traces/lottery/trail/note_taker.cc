#include "traces/lottery/trail/note_taker.h"

#include "properties/engine/trace/trace.h"
#include "system/lottery/payments/tracepoints.h"
#include "system/lottery/rules/tracepoints.h"

namespace trail {
namespace {

const char* name_of(lottery::Standing::Is is) {
  using enum lottery::Standing::Is;
  switch (is) {
    case absent:
      return "absent";
    case unconfirmed:
      return "unconfirmed";
    case waiting:
      return "waiting";
    case declined:
      return "declined";
    case processing:
      return "processing";
    case succeeded:
      return "succeeded";
    case failed:
      return "failed";
    case disputed:
      return "disputed";
    case unknown:
      break;
  }
  return "unknown";
}

}  // namespace

NoteTaker::NoteTaker(properties::Universe& universe, bool reads_all_rows)
    : Collector(universe, reads_all_rows) {
  for (const auto& host : universe.hosts()) {
    host->network_calls().observer = [this, &world = universe.world(), name = host->name()](
                                         const simnet::CallRule& rule, const std::string& call,
                                         std::string_view bytes) {
      notes_.losses.push_back({.at_us = traces::microseconds(world.now()),
                               .host = name,
                               .operation = call,
                               .request = std::string(bytes),
                               .is_of_request = rule.loses_request});
    };
  }
}

void NoteTaker::on_tracepoint(simnet::Time at, const std::string& host,
                              const probe::Tracepoint& point) {
  if (const auto* began = point.as<lottery::CommandBegan>()) {
    command_.emplace(began->entry, began->position);
  } else if (point.as<lottery::CommandEnded>() != nullptr) {
    command_.reset();
  } else if (const auto* purchase = point.as<lottery::PurchaseChanged>(); purchase && command_) {
    notes_.writes[*command_].emplace(purchase->purchase);
  } else if (const auto* account = point.as<lottery::AccountChanged>(); account && command_) {
    notes_.writes[*command_].emplace(account->account);
  } else if (const auto* archived = point.as<lottery::PurchaseArchived>()) {
    notes_.archived.push_back(
        {.at_us = traces::microseconds(at), .host = host, .name = std::string(archived->purchase)});
  } else if (const auto* answered = point.as<lottery::ProviderAnswered>()) {
    notes_.readings.push_back({.at_us = traces::microseconds(at),
                               .host = host,
                               .payment = answered->payment.payment,
                               .object = answered->payment.object,
                               .standing = name_of(answered->standing.is)});
  }
}

// The probes of other areas, such as locks and disks, say nothing about a payment.
void NoteTaker::on_probe(simnet::Time at, const std::string& host, std::string_view name) {
  static const std::set<std::string_view> kOfRules{"bank_lane", "provider_lane", "saga",  "payouts",
                                                   "movements", "disputes",      "prizes"};
  static const std::set<std::string_view> kOfProposers{"worker", "cashier", "stripe", "desk",
                                                       "winners"};
  const std::string_view area = name.substr(0, name.find('.'));
  if (command_ && kOfRules.contains(area)) {
    notes_.branches[*command_].emplace(name);
  } else if (kOfProposers.contains(area)) {
    notes_.probes.push_back(
        {.at_us = traces::microseconds(at), .host = host, .name = std::string(name)});
  }
}

}  // namespace trail
