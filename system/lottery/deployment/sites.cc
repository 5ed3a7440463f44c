#include "system/lottery/deployment/sites.h"

#include <algorithm>
#include <array>

#include "system/bank/troubles.h"
#include "system/lottery/protocol/protocol.h"

namespace lottery {
namespace {

constexpr std::array<std::string_view, kRegionsMax> kRegions{"centre", "east", "west"};

// The centre lies between the other two.
int distance(std::string_view a, std::string_view b) {
  return a == b ? 0 : a == kRegions.front() || b == kRegions.front() ? 1 : 2;
}

// bank/bank.h explains each of these settings.
constexpr std::array kBankMisbehaviours{
    Misbehaviour{"bank.latency_ms", 500, 15'000},
    Misbehaviour{"bank.refuse_ppm", 100'000, 900'000},
    Misbehaviour{"bank.fail_after_ppm", 100'000, 900'000},
    Misbehaviour{"bank.mute_ppm", 100'000, 900'000},
    Misbehaviour{"bank.calls_max", 1, 4},
    Misbehaviour{"bank.query_lag_ms", 1000, 30'000},
    Misbehaviour{"bank.settlement_lag_ms", 1000, 30'000},
    Misbehaviour{"bank.forget_ppm", 100'000, 900'000},
};

// system/bank/troubles.h explains them.
constexpr auto kPaymentsMisbehaviours = [] {
  std::array<Misbehaviour, bank::kTroubles.size() + 1> all{
      Misbehaviour{bank::kListLag, 1000, 30'000}};
  std::ranges::transform(bank::kTroubles, all.begin() + 1, [](const bank::Trouble& trouble) {
    return Misbehaviour{trouble.setting, 100'000, 900'000};
  });
  return all;
}();

// beacon/beacon.h explains it.
constexpr std::array kBeaconMisbehaviours{
    Misbehaviour{"beacon.late_ms", 1000, 20'000},
};

// provider/provider.h explains them.
constexpr std::array kProviderMisbehaviours{
    Misbehaviour{"provider.boot_ms", 8000, 16'000},
    Misbehaviour{"provider.refuse_ppm", 100'000, 700'000},
    Misbehaviour{"provider.dud_ppm", 100'000, 500'000},
};

// app/app.h and worker/worker.h explain them.
constexpr std::array kAppMisbehaviours{
    Misbehaviour{"app.latency_ms", 100, 4000},
    Misbehaviour{"app.carts_off", 1, 2},
    Misbehaviour{"worker.job_takes_ms", 1000, 20'000},
    Misbehaviour{"worker.job_fails_ppm", 500'000, 1'000'000},
};

// In the order of Role.
constexpr std::array kRoles{
    RoleTraits{"edge"},
    RoleTraits{"app", Disk::nothing, kAppMisbehaviours},
    RoleTraits{"controller"},
    RoleTraits{"backoffice"},
    RoleTraits{"auditor", Disk::only_copy},
    RoleTraits{"bank", Disk::only_copy, kBankMisbehaviours},
    RoleTraits{"beacon", Disk::nothing, kBeaconMisbehaviours},
    RoleTraits{"provider", Disk::only_copy, kProviderMisbehaviours},
    RoleTraits{"ledger", Disk::replica},
    RoleTraits{"payments", Disk::only_copy, kPaymentsMisbehaviours},
};

}  // namespace

const RoleTraits& traits_of(Role role) { return kRoles.at(static_cast<std::size_t>(role)); }

std::vector<Site> sites_of(const DeploymentSize& size) {
  std::vector<Site> sites;
  std::uint64_t replicas = 0;
  // "app-1", "app-2", ... over the regions in turn.
  const auto add = [&](Role role, const std::string& prefix, std::int64_t count) {
    for (std::int64_t i = 0; i < count; ++i) {
      const std::string_view region = kRegions.at(static_cast<std::size_t>(i % size.regions));
      sites.push_back({.name = prefix + "-" + std::to_string(i + 1),
                       .role = role,
                       .region = std::string(region),
                       .replica = role == Role::ledger ? ++replicas : 0,
                       .learner = prefix == "reader"});
    }
  };
  add(Role::edge, "edge", size.edges);
  add(Role::app, "app", size.apps + size.spares);
  for (std::int64_t i = 0; i < size.spares; ++i) {
    sites.rbegin()[i].spare = true;
  }
  add(Role::controller, "controller", size.controllers);
  sites.push_back(
      {.name = "backoffice", .role = Role::backoffice, .region = std::string(kRegions.front())});
  sites.push_back(
      {.name = "auditor", .role = Role::auditor, .region = std::string(kRegions.front())});
  sites.push_back({.name = "bank", .role = Role::bank, .region = "bank"});
  if (size.payments) {
    sites.push_back({.name = "payments", .role = Role::payments, .region = "bank"});
  }
  sites.push_back({.name = "beacon", .role = Role::beacon, .region = "abroad"});
  if (size.spares > 0) {
    sites.push_back({.name = "provider", .role = Role::provider, .region = "abroad"});
  }
  add(Role::ledger, "ledger", size.voters);
  add(Role::ledger, "reader", size.learners);
  return sites;
}

LedgerMembers ledger_members(const std::vector<Site>& sites) {
  LedgerMembers members;
  for (const Site& site : sites) {
    if (site.role == Role::ledger) {
      members.push_back({site.replica, site.name, site.learner, site.region, site.joins_later});
    }
  }
  return members;
}

std::vector<traffic::Target> edges_near(const std::vector<Site>& sites, std::string_view region) {
  std::vector<traffic::Target> targets;
  for (const Site& site : sites) {
    if (site.role == Role::edge) {
      targets.push_back({{site.name, kHttpPort}, distance(site.region, region)});
    }
  }
  return targets;
}

std::vector<traffic::Target> apps_of_edge(const std::vector<Site>& sites, std::string_view region) {
  std::vector<traffic::Target> targets;
  for (const Site& site : sites) {
    if (site.role == Role::app) {
      int nearest = distance(site.region, region);
      for (const traffic::Target& edge : edges_near(sites, site.region)) {
        nearest = std::min(nearest, edge.tier);
      }
      targets.push_back(
          {{site.name, kHttpPort}, distance(site.region, region) - nearest, site.spare});
    }
  }
  return targets;
}

std::vector<env::Endpoint> http_endpoints(const std::vector<Site>& sites, Role role) {
  std::vector<env::Endpoint> endpoints;
  for (const Site& site : sites) {
    if (site.role == role && !site.spare) {
      endpoints.push_back({site.name, kHttpPort});
    }
  }
  return endpoints;
}

}  // namespace lottery
