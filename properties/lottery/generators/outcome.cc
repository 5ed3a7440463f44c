#include "properties/lottery/generators/outcome.h"

#include <algorithm>
#include <array>

#include "properties/lottery/universe/universe.h"

namespace properties {
namespace {

// Notices what the faults meet.
class Encounters final : public Watcher {
 public:
  bool crash_met_a_charge = false;
  bool partition_met_a_purchase = false;
  bool aimed_fault_struck = false;

  void on_event(simnet::Time, const std::string&, const env::EventRef&) override {}

  void on_fault(simnet::Time, const faults::Fault& fault, bool strikes) override {
    using enum faults::Kind;
    const auto is_one_of = [&](std::initializer_list<faults::Kind> kinds) {
      return std::ranges::find(kinds, fault.kind) != kinds.end();
    };
    aimed_fault_struck |= strikes && fault.at_call.has_value();
    crash_met_a_charge |= strikes && is_charging_ && is_one_of({crash, power_loss, crash_leader});
    partition_met_a_purchase |=
        strikes && is_buying_ && is_one_of({partition, one_way, bridge, region, isolate_leader});
  }

  void on_books(simnet::Time, const Evidence& evidence) override {
    const ReferenceLedger& ledger = evidence.reference.state();
    is_buying_ = !ledger.open_purchases().empty();
    is_charging_ = std::ranges::any_of(ledger.open_purchases(), [&](const PurchaseId& id) {
      return ledger.purchases().at(id).state == PurchaseState::charging;
    });
  }

 private:
  bool is_buying_ = false;
  bool is_charging_ = false;
};

struct Run {
  const Case& one;
  const Report& report;
  const Encounters& met;

  bool hit(const char* probe) const { return report.probes.at(probe) > 0; }
};

struct Rule {
  Situation situation;
  bool (*is_reached)(const Run& run);
};

constexpr std::array kRules{
    Rule{{"a crash during a charge", 10},
         [](const Run& run) { return run.met.crash_met_a_charge; }},
    Rule{{"a partition during a purchase", 15},
         [](const Run& run) { return run.met.partition_met_a_purchase; }},
    Rule{{"a fault at a call about money", 20},
         [](const Run& run) { return run.met.aimed_fault_struck; }},
    Rule{{"an open breaker at the provider", 5},
         [](const Run& run) { return run.hit("cashier.leaves_the_provider_alone"); }},
    Rule{{"a duplicate in flight", 15},
         [](const Run& run) {
           return run.hit("ledger.key_repeated_while_open") ||
                  run.hit("saga.second_payment_while_charging");
         }},
    Rule{{"a sold-out draw", 10}, [](const Run& run) { return run.hit("saga.sold_out"); }},
    Rule{{"a double press", 25}, [](const Run& run) { return run.report.double_presses > 0; }},
    Rule{{"a retry", 20}, [](const Run& run) { return run.report.retries > 0; }},
    Rule{{"a second browser", 7},
         [](const Run& run) {
           return run.hit("curious.second_browser_stored_the_cart") ||
                  run.hit("curious.second_browser_was_behind");
         }},
    Rule{{"a resent form", 3}, [](const Run& run) { return run.hit("player.resent_a_form"); }},
    // TCP discards a doubled packet. A server gets a message twice when its sender retries.
    Rule{{"a duplicated message", 30},
         [](const Run& run) {
           return run.hit("raft.append_met_again") || run.hit("bank_lane.settled_twice") ||
                  run.hit("sessions.written_twice") || run.hit("locks.taken_again_by_its_holder");
         }},
    Rule{{"a duplicated packet", 10},
         [](const Run& run) { return run.hit("network.packet_came_twice"); }},
    Rule{{"a duplicated webhook", 2},
         [](const Run& run) { return run.hit("bank_api.event_doubled"); }},
    Rule{{"a refund during a dispute", 2},
         [](const Run& run) { return run.hit("stripe.refund_waits_for_a_dispute"); }},
    Rule{{"a charge by the provider", 10},
         [](const Run& run) {
           return run.one.scenario.size.payments && run.report.tally.charges > 0;
         }},
    Rule{{"a charge by the bank within", 15},
         [](const Run& run) {
           return !run.one.scenario.size.payments && run.report.tally.charges > 0;
         }},
    Rule{{"a limit or a break", 5},
         [](const Run& run) {
           return run.hit("command.set_limit") || run.hit("command.take_break");
         }},
    Rule{{"a purchase in the archive", 5},
         [](const Run& run) { return run.hit("archive.purchase_moved"); }},
};

}  // namespace

std::span<const Situation> all_situations() {
  static constexpr auto kAll = [] {
    std::array<Situation, kRules.size()> all;
    std::ranges::transform(kRules, all.begin(), &Rule::situation);
    return all;
  }();
  return kAll;
}

Outcome run_case(const Case& one) {
  return run_case(one, [](Universe&) {});
}

Outcome run_case(const Case& one, const std::function<void(Universe&)>& before) {
  Encounters met;
  Universe universe(one.scenario, one.seed, one.plan, one.workload);
  universe.watch(met);
  before(universe);
  const Report report = universe.run({});
  Outcome outcome;
  outcome.digest = report.digest;
  for (const PropertyResult& property : report.properties) {
    if (property.checks > 0) {
      outcome.judged.insert(property.id);
    }
    if (!property.violations.empty()) {
      outcome.violations[property.id] = property.violations.front().what;
    }
  }
  for (const auto* aborts : {&report.aborts, &report.fail_stops}) {
    if (!aborts->empty()) {
      outcome.violations["abort"] = aborts->front().host + ": " + aborts->front().what;
    }
  }
  for (const Rule& rule : kRules) {
    if (rule.is_reached({one, report, met})) {
      outcome.situations.emplace(rule.situation.name);
    }
  }
  return outcome;
}

std::string to_text(const Outcome& outcome) {
  return faults::Json::array(
             {outcome.violations, outcome.judged, outcome.situations, outcome.digest})
      .dump(-1, ' ', false, faults::Json::error_handler_t::replace);
}

Outcome outcome_from_text(const std::string& text) {
  const faults::Json json = faults::Json::parse(text);
  return {json.at(0), json.at(1), json.at(2), json.at(3)};
}

}  // namespace properties
