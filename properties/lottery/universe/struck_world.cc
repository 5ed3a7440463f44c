#include "properties/lottery/universe/struck_world.h"

#include <algorithm>

#include "faults/swarm.h"
#include "properties/lottery/universe/folder_mishaps.h"
#include "simnet/env/sim_env.h"

namespace properties {
namespace {

bool had_mishap(const faults::Nemesis& nemesis, const std::string& host) {
  bool found = false;
  nemesis.for_each_spell([&](const faults::Fault& fault, simnet::Time, simnet::Time) {
    found = found || ((fault.name == kFolderMoved || fault.name == kDatabaseDeleted ||
                       fault.name == kLogDeleted || fault.name == kLogFileDeleted) &&
                      std::ranges::count(fault.hosts, host) != 0);
  });
  return found;
}

}  // namespace

bool StruckWorld::disk_may_be_damaged(std::int64_t node) const {
  return std::ranges::any_of(lottery::ledger_members(sites_), [&](const auto& replica) {
    return static_cast<std::int64_t>(replica.id) == node &&
           (world_.find(replica.host)->disk().stats().disk_losses > 0 ||
            nemesis_.excuses_stop(replica.host, world_.now()) ||
            had_mishap(nemesis_, replica.host));
  });
}

bool StruckWorld::folder_had_mishap() const {
  return std::ranges::any_of(sites_,
                             [&](const auto& site) { return had_mishap(nemesis_, site.name); });
}

bool StruckWorld::bank_may_forget() const { return has_changed("bank.forget_ppm"); }

bool StruckWorld::lists_may_lag() const { return has_changed("payments.list_lag_ms"); }

bool StruckWorld::has_changed(std::string_view setting) const {
  bool found = false;
  nemesis_.for_each_spell([&](const faults::Fault& fault, simnet::Time, simnet::Time) {
    found = found || fault.name == setting;
  });
  return found;
}

std::int64_t StruckWorld::true_time_us() const { return sim_env::unix_us(world_.now()); }

std::int64_t StruckWorld::latest_beacon_time_us() const {
  const auto beacon = std::ranges::find(sites_, lottery::Role::beacon, &lottery::Site::role);
  const simnet::Time now = world_.now();
  simnet::Duration ahead{};
  nemesis_.for_each_spell([&](const faults::Fault& fault, simnet::Time from, simnet::Time until) {
    if (fault.value <= 0 || std::ranges::count(fault.hosts, beacon->name) == 0) {
      return;
    }
    if (fault.kind == faults::Kind::clock_jump) {
      ahead += std::chrono::milliseconds(fault.value);
    } else if (fault.kind == faults::Kind::clock_drift) {
      // A drift of d gains d / (1 - d) of the time, and d is a half at most.
      const auto ms = std::chrono::ceil<std::chrono::milliseconds>(std::min(until, now) - from);
      ahead += std::chrono::nanoseconds(2 * fault.value * ms.count());
    }
  });
  return sim_env::unix_us(now + ahead);
}

std::vector<std::uint64_t> StruckWorld::first_voters() const {
  std::vector<std::uint64_t> voters;
  for (const lottery::Site& site : sites_) {
    if (site.role == lottery::Role::ledger && !site.learner && !site.joins_later) {
      voters.push_back(site.replica);
    }
  }
  return voters;
}

simnet::Duration StruckWorld::clock_of(std::string_view host) const {
  return world_.find(host)->clock().steady(world_.now());
}

std::vector<std::string> StruckWorld::faults_that_lose_data() const {
  const faults::Standing standing = faults::SwarmTargets().as_replica;
  std::vector<std::string> found;
  nemesis_.for_each_spell([&](const faults::Fault& fault, simnet::Time, simnet::Time) {
    std::string replicas;
    for (const lottery::LedgerMember& member : lottery::ledger_members(sites_)) {
      if (std::ranges::count(fault.hosts, member.host) != 0) {
        replicas += (replicas.empty() ? "" : ", ") + member.host;
      }
    }
    if (!replicas.empty() && faults::shape_of(fault.kind).family != faults::Family::network &&
        !faults::excuse(fault, standing).empty()) {
      found.push_back(std::string(faults::to_string(fault.kind)) + " on " + replicas + " at " +
                      std::to_string(fault.at_ms) + " ms");
    }
  });
  return found;
}

std::string StruckWorld::region_of(std::string_view server) const {
  return world_.find(server)->region();
}

simnet::Duration StruckWorld::tail_delay(std::string_view user) const {
  const auto counts = [&](std::uint32_t index) {
    const std::string& host = world_.host(index).name();
    return host == user || std::ranges::count(sites_, host, &lottery::Site::name) != 0;
  };
  simnet::Duration sum{};
  for (const auto& [link, delay] : world_.network().tail_delays()) {
    sum += counts(link.first) && counts(link.second) ? delay : simnet::Duration();
  }
  return sum;
}

}  // namespace properties
