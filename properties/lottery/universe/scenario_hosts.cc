// The draws, hosts and regions that a scenario has, and which of them faults may strike.
#include <algorithm>
#include <array>

#include "properties/lottery/universe/calls.h"
#include "properties/lottery/universe/folder_mishaps.h"
#include "properties/lottery/universe/inspector.h"
#include "properties/lottery/universe/scenario.h"
#include "properties/lottery/universe/universe.h"
#include "properties/lottery/universe/website.h"
#include "simnet/env/sim_env.h"
#include "system/probe/probe.h"

namespace properties {
namespace {

constexpr const char* kHome = "home";  // the region of all users
constexpr std::int64_t kPhonesPerHost = 500;

// Moments at which a replica changes more on its disk than a single commit does.
constexpr std::array<std::string_view, 4> kMoments{
    "raft.snapshot_installed", "raft.suffix_replaced", "raft.membership_changed",
    "store.hot_journal_played_back"};

std::vector<std::string> numbered_names(const std::string& prefix, std::int64_t count) {
  std::vector<std::string> names;
  for (std::int64_t i = 1; i <= count; ++i) {
    names.push_back(prefix + std::to_string(i));
  }
  return names;
}

std::vector<std::string> one_list_of(std::initializer_list<std::vector<std::string>> groups) {
  std::vector<std::string> names;
  for (const std::vector<std::string>& group : groups) {
    names.insert(names.end(), group.begin(), group.end());
  }
  return names;
}

}  // namespace

std::string Scenario::draw_name(std::int64_t number) const {
  const std::int64_t earlier = players > 0 ? sim_env::kWallEpoch_s / draws_apart_s : 0;
  return std::string(kSeries) + "-" + std::to_string(earlier + number);
}

std::vector<std::string> Scenario::servers(std::optional<lottery::Role> role) const {
  std::vector<std::string> names;
  for (const lottery::Site& site : lottery::sites_of(size)) {
    if (!role || site.role == *role) {
      names.push_back(site.name);
    }
  }
  return names;
}

std::vector<std::string> Scenario::clients() const { return numbered_names("user-", users); }

// The same number for each region.
std::vector<std::string> Scenario::phone_hosts() const {
  const auto regions = static_cast<std::int64_t>(homes().size());
  const std::int64_t together = regions * kPhonesPerHost;
  const std::int64_t count = regions * ((phones + together - 1) / together);
  return numbered_names("phones-", count);
}

std::vector<std::string> Scenario::phones_of(std::size_t host) const {
  const std::size_t hosts = phone_hosts().size();
  std::vector<std::string> owners;
  for (std::size_t phone = host; phone < static_cast<std::size_t>(phones); phone += hosts) {
    const bool buys = phone < static_cast<std::size_t>(users);
    owners.push_back((buys ? "user-" : "watcher-") + std::to_string(phone + 1));
  }
  return owners;
}

std::vector<std::string> Scenario::curious_hosts() const {
  return numbered_names("curious-", curious);
}

std::vector<std::string> Scenario::player_hosts() const {
  return one_list_of({numbered_names("player-", players), numbered_names("holder-", holders),
                      numbered_names("clerk-", clerks), numbered_names("tester-", testers)});
}

std::set<std::string> Scenario::hosts() const {
  std::set<std::string> result;
  for (const auto& group : {servers(), clients(), phone_hosts(), curious_hosts(), player_hosts()}) {
    result.insert(group.begin(), group.end());
  }
  if (has_garbled_input) {
    result.insert(kInspectorHost);
  }
  if (drill() != lottery::DrillKind::none) {
    result.insert(kDrillHost);
  }
  if (is_scripted) {
    result.insert(kStaffHost);
  }
  return result;
}

faults::PlanNames Scenario::plan_names() const {
  faults::PlanNames names{hosts(), regions(), std::map<std::string, std::set<std::string>>(),
                          std::set<std::string>()};
  for (const lottery::Site& site : lottery::sites_of(size)) {
    for (const lottery::Misbehaviour& way : lottery::traits_of(site.role).misbehaviours) {
      (*names.settings)[site.name].emplace(way.setting);
    }
    if (players > 0 && (site.role == lottery::Role::edge || site.role == lottery::Role::app)) {
      (*names.settings)[site.name].emplace(kApiFails);
    }
    if (site.role == lottery::Role::ledger) {
      for (const std::string_view mishap : kFolderMishaps) {
        (*names.settings)[site.name].emplace(mishap);
      }
    }
  }
  for (const std::string_view probe : probe::names()) {
    names.probes->emplace(probe);
  }
  return names;
}

std::vector<std::string> Scenario::homes() const {
  std::vector<std::string> regions;
  for (const lottery::Site& site : lottery::sites_of(size)) {
    if (site.role == lottery::Role::edge &&
        std::ranges::find(regions, site.region) == regions.end()) {
      regions.push_back(site.region);
    }
  }
  if (regions.size() == 1) {
    return {kHome};
  }
  for (std::string& region : regions) {
    region = std::string(kHome) + "-" + region;
  }
  return regions;
}

std::set<std::string> Scenario::regions() const {
  const std::vector<std::string> users = homes();
  std::set<std::string> names(users.begin(), users.end());
  for (const lottery::Site& site : lottery::sites_of(size)) {
    names.insert(site.region);
  }
  return names;
}

// The other fields keep the defaults of SwarmTargets. They fit, because each user's browser keeps
// the only copy of his keys, and because the ledger's databases have checksums but not all of its
// messages do.
faults::SwarmTargets Scenario::swarm_targets() const {
  faults::SwarmTargets targets;
  for (const lottery::Site& site : lottery::sites_of(size)) {
    const lottery::RoleTraits& role = lottery::traits_of(site.role);
    targets.servers.push_back(site.name);
    if (role.disk == lottery::Disk::only_copy) {
      targets.durable.push_back(site.name);
    } else if (role.disk == lottery::Disk::replica) {
      targets.replicas.push_back(site.name);
    }
    for (const lottery::Misbehaviour& way : role.misbehaviours) {
      targets.settings.push_back({site.name, std::string(way.setting), way.low, way.high});
    }
  }
  targets.replicas_damaged_max = static_cast<std::size_t>(size.voters / 2);  // a minority
  targets.as_minority.knows_losses = true;
  targets.clients = one_list_of({clients(), phone_hosts(), player_hosts()});
  targets.moments.assign(kMoments.begin(), kMoments.end());
  // Installing a snapshot takes hundreds of disk calls. Only during two of them is the state new
  // and the log still old.
  targets.brief_moments = {"replica.state_replaced_before_the_log"};
  const std::set<std::string> all_regions = regions();
  targets.regions.assign(all_regions.begin(), all_regions.end());
  targets.network_calls = network_calls_of(*this);
  targets.disk_calls = disk_calls_of(*this);
  return targets;
}

faults::Plan draw_plan(const Scenario& scenario, std::uint64_t seed) {
  const faults::Swarm swarm = swarm_of(scenario, seed);
  return with_own_faults(scenario,
                         faults::draw_plan(swarm.randomness, swarm.targets, swarm.options));
}

faults::Swarm swarm_of(const Scenario& scenario, std::uint64_t seed) {
  return {simnet::StreamKey(0).child(seed).child("swarm"),
          scenario.swarm_targets(),
          {scenario.duration_s * 1000, scenario.faults_per_kind, scenario.kind_off_percent,
           scenario.fault_kinds}};
}

faults::Plan with_own_faults(const Scenario& scenario, faults::Plan plan) {
  for (const faults::Fault& fault : scenario.faults) {
    faults::insert(plan, fault);
  }
  for (const Mood& mood : scenario.moods) {
    faults::Fault fault;
    fault.kind = faults::Kind::setting;
    fault.for_ms = scenario.duration_s * 1000;
    fault.hosts = {mood.host};
    fault.name = mood.setting;
    fault.value = mood.value;
    plan.faults.insert(plan.faults.begin(), std::move(fault));
  }
  return plan;
}

}  // namespace properties
