#include "traces/lottery/trail/note_taker.h"

#include "system/lottery/payments/tracepoints.h"
#include "system/lottery/rules/tracepoints.h"
#include "traces/trace.h"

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

void NoteTaker::on_tracepoint(simnet::Time at, const std::string& host,
                              const probe::Tracepoint& point) {
  if (const auto* began = point.as<lottery::CommandBegan>()) {
    command_.emplace(began->entry, began->position);
  } else if (point.as<lottery::CommandEnded>() != nullptr) {
    command_.reset();
  } else if (const auto* answered = point.as<lottery::ProviderAnswered>()) {
    notes_.readings.push_back({.at_us = traces::microseconds(at),
                               .host = host,
                               .payment = answered->payment.payment,
                               .standing = name_of(answered->standing.is)});
  }
}

// The probes of the archive, of locks and of the disk say nothing about a payment.
void NoteTaker::on_probe(std::string_view name) {
  static const std::set<std::string_view> kAreasOfMoney{
      "bank_lane", "provider_lane", "saga", "payouts", "movements", "disputes", "prizes"};
  if (command_ && kAreasOfMoney.contains(name.substr(0, name.find('.')))) {
    notes_.branches[*command_].emplace(name);
  }
}

}  // namespace trail
