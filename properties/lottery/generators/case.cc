#include "properties/lottery/generators/case.h"

#include <algorithm>
#include <ostream>

#include "properties/lottery/generators/aimed_faults.h"
#include "properties/lottery/game_json.h"
#include "properties/lottery/universe/lasting_states.h"
#include "properties/lottery/universe/universe.h"
#include "system/lottery/protocol/calendar.h"

namespace properties {
namespace {

using faults::Fault;
using faults::Kind;
using lottery::Role;

constexpr std::int64_t kGrace_s = 300;  // many times the longest wait of a bank call
constexpr std::int64_t kOnSale_ms =
    2500;  // by then the ledger has a leader, and the draws are open
constexpr std::int64_t kPaying_ms = 3000;  // from a buyer's arrival to the end of a usual payment
constexpr std::int64_t kDrawsApart_s = 4;
constexpr std::int64_t kAfterClose_s = 3;
constexpr std::int64_t kWebsiteDraw_s = 10;  // the calendar needs a divisor of a day
constexpr std::int64_t kSwarmFaultsPerKind = 4;
constexpr std::int64_t kProviderKeysKept_s = 120;

void add_sale(const parts::Sale& sale, Scenario& s) {
  s.game = game_of(sale.game);
  s.capacity = sale.capacity;
  s.price = sale.price;
  s.hold_ttl_s = sale.hold_ttl_s;
  s.closes_at_s = (kOnSale_ms + kPaying_ms) / 1000 + sale.rush_s + sale.lull_s;
  s.draws = sale.draws;
  s.draws_apart_s = sale.draws > 1 ? kDrawsApart_s : 0;
  s.beacon_period_s = sale.beacon_period_s;
}

void add_website(std::int64_t players, Scenario& s) {
  s.players = players;
  s.resend_percent = 50;
  s.game = lottery::six_digits(0).game;
  s.price = std::max<std::int64_t>(s.price, 1);
  s.closes_at_s = s.draws_apart_s = kWebsiteDraw_s;
  s.draws = 2;
}

void add_features(const parts::Features& features, Scenario& s) {
  s.has_limits = features.limits;
  s.archive_after_s = features.archive ? 1 : 0;
  s.curious = features.second_browser ? 1 : 0;
  s.curious_pause_ms = 1500;
  if (features.players > 0 && !s.size.payments) {
    add_website(features.players, s);
  }
}

void add_payments(const parts::Payments& payments, Scenario& s) {
  s.size.payments = payments.provider;
  s.provider_keys_kept_s = kProviderKeysKept_s;
  s.confirm_within_s = payments.confirm_within_s;
  s.bank_keys_kept_s = payments.provider ? 0 : payments.keys_kept_s;
}

Scenario scenario_of(const parts::All& all) {
  Scenario s;
  s.name = "generated";
  s.size = all.deployment.size;
  s.tick_ms = all.deployment.tick_ms;
  s.append_bytes_max = all.deployment.append_bytes_max;
  s.appends_in_flight_max = all.deployment.appends_in_flight_max;
  add_sale(all.sale, s);
  add_payments(all.payments, s);
  add_features(all.features, s);
  if (s.game.kind == lottery::kNumbered) {
    s.capacity = (s.capacity + 5) / 6;
  }
  // Troubles must outlast a bank's keys to meet one that is forgotten.
  s.duration_s = std::max({s.draw_closes_at_s(s.draws) + kAfterClose_s,
                           all.sale.rush_s + 3 * s.bank_keys_kept_s, all.payments.troubled_s});
  s.grace_s = kGrace_s;
  s.users = s.intents_per_user = s.tickets_max = 1;
  for (const parts::Buyer& buyer : all.buyers) {
    s.users = std::max(s.users, buyer.number);
  }
  s.faults_per_kind = kSwarmFaultsPerKind;
  return s;
}

Workload workload_of(const parts::All& all, const Scenario& scenario) {
  const std::vector<std::string> names = scenario.clients();
  Workload workload;
  for (const parts::Buyer& buyer : all.buyers) {
    User user{names.at(static_cast<std::size_t>(buyer.number - 1)),
              kOnSale_ms + buyer.arrives_permille * all.sale.rush_s, buyer.intents, buyer.collects};
    std::int64_t number = 0;
    for (lottery::Intent& intent : user.intents) {
      intent.number = ++number;
      intent.draw = std::min(intent.draw, scenario.draws);
      if (scenario.game.kind != lottery::kNumbered) {
        intent.choice.clear();
      }
    }
    workload.users.push_back(std::move(user));
  }
  return workload;
}

std::vector<std::string> hosts_of(Role role, const Scenario& scenario) {
  return scenario.servers(role == Role::bank && scenario.size.payments ? Role::payments : role);
}

Fault fault_of(const parts::Trouble& trouble, const Scenario& scenario) {
  const lottery::Misbehaviour& way = trouble.way;
  Fault fault;
  fault.kind = Kind::setting;
  fault.for_ms = scenario.duration_s * 1000;
  fault.hosts = hosts_of(Role::bank, scenario);
  fault.name = way.setting;
  fault.value = way.low + (way.high - way.low) * trouble.permille / 1000;
  return fault;
}

// All other servers; and the users too, unless the host keeps them.
std::vector<std::string> peers_of(const parts::Strike& strike, const std::string& host,
                                  const Scenario& scenario) {
  std::vector<std::string> peers = scenario.servers();
  std::erase_if(peers, [&](const std::string& peer) {
    return peer == host || (strike.keeps_its_users && peer.starts_with("edge-"));
  });
  if (strike.role == Role::edge && !strike.keeps_its_users) {
    peers = scenario.swarm_targets().clients;
  }
  return peers;
}

Fault fault_of(const parts::Strike& strike, const parts::Sale& sale, const Scenario& scenario) {
  const faults::Shape& shape = faults::shape_of(strike.kind);
  const std::vector<std::string> hosts = hosts_of(strike.role, scenario);
  const std::int64_t end_ms = scenario.duration_s * 1000;
  Fault fault;
  fault.kind = strike.kind;
  fault.at_ms = std::min(
      end_ms - 1, kOnSale_ms + (sale.rush_s * 1000 + kPaying_ms) * strike.at_permille / 1000);
  fault.for_ms = shape.lasts ? std::min(strike.for_ms, end_ms - fault.at_ms) : 0;
  fault.hosts = {hosts.at(strike.host % hosts.size())};
  if (shape.aimed) {
    fault.hosts = scenario.swarm_targets().replicas;
  }
  if (shape.peers) {
    fault.peers = peers_of(strike, fault.hosts.front(), scenario);
  }
  if (strike.kind == Kind::degrade) {
    fault.duplicate_ppm = 500'000;
  }
  return fault;
}

// All come from one seed, so that together they damage only a minority of the replicas.
void add_swarm(const parts::All& all, const Scenario& scenario, faults::Plan& plan) {
  const faults::SwarmTargets targets = scenario.swarm_targets();
  const simnet::StreamKey key = simnet::StreamKey(all.seed).child("swarm");
  for (const auto& [kind, which] : all.swarm) {
    const faults::Plan drawn = faults::draw_plan(
        key, targets, {scenario.duration_s * 1000, kSwarmFaultsPerKind, 0, {kind}});
    if (drawn.faults.empty()) {
      continue;
    }
    const Fault& fault = drawn.faults[which % drawn.faults.size()];
    if (std::ranges::find(plan.faults, fault) == plan.faults.end()) {
      faults::insert(plan, fault);
    }
  }
}

// Its settings become faults of the plan, so that a trace can be shrunk further.
void add_state(const std::string& state, Case& one) {
  enter_lasting_state(state, one.scenario);
  one.plan = with_own_faults(one.scenario, one.plan);
  one.scenario.faults.clear();
  one.scenario.moods.clear();
}

std::string counted(std::size_t count, const std::string& thing) {
  return std::to_string(count) + " " + thing + (count == 1 ? "" : "s");
}

}  // namespace

Case assemble(const parts::All& all) {
  Case one{scenario_of(all), all.seed, {}, {}};
  one.workload = workload_of(all, one.scenario);
  if (!all.payments.state.empty()) {
    add_state(all.payments.state, one);
  }
  for (const parts::AimedFault& aimed : all.aimed) {
    faults::insert(one.plan, fault_of(aimed, one.scenario));
  }
  // Other faults could keep a request under way for half the life of such a key.
  if (one.scenario.provider_keys_kept_s < kProviderKeysKept_s) {
    return one;
  }
  for (const parts::Trouble& trouble : all.payments.troubles) {
    const Fault fault = fault_of(trouble, one.scenario);
    if (fault.name.starts_with(fault.hosts.front() + ".") &&
        std::ranges::count(one.plan.faults, fault.name, &Fault::name) == 0) {
      faults::insert(one.plan, fault);
    }
  }
  for (const parts::Strike& strike : all.strikes) {
    faults::insert(one.plan, fault_of(strike, all.sale, one.scenario));
  }
  add_swarm(all, one.scenario, one.plan);
  return one;
}

std::ostream& operator<<(std::ostream& out, const Case& one) {
  return out << "seed " << one.seed << "\nscenario " << to_json(one.scenario).dump() << "\nplan "
             << faults::to_json(one.plan).dump() << "\nworkload " << to_json(one.workload).dump();
}

std::string size_of(const Case& one) {
  return counted(one.plan.faults.size(), "fault") + ", " +
         counted(one.workload.users.size() + static_cast<std::size_t>(one.scenario.players),
                 "user") +
         ", " + counted(one.workload.intents(), "intent");
}

}  // namespace properties
