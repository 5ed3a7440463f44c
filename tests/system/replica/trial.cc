#include "tests/system/replica/trial.h"

#include <algorithm>
#include <set>
#include <utility>

#include "faults/nemesis.h"
#include "faults/swarm.h"

namespace replica_test {
namespace {

constexpr env::Duration kLivenessLimit = seconds(30);  // after healing

bool damages(faults::Kind kind) { return kind == faults::Kind::bit_rot; }

std::vector<std::string> draw_victims(simnet::Random& random, std::uint64_t voters) {
  std::set<std::uint64_t> ids;
  for (std::uint64_t i = 0; i < (voters - 1) / 2; ++i) {
    ids.insert(1 + random.below(voters));
  }
  std::vector<std::string> names;
  for (const std::uint64_t id : ids) {
    names.push_back("n" + std::to_string(id));
  }
  return names;
}

// What the atlas excuses for a disk without copies strikes the victims alone. What takes a vote
// back without a trace (a lost disk, a lying sync, a lost or torn write) strikes none: no member
// may come back from that under its id. The two copies of each record make it rare for lost writes, no
// more: with them in the plan, 10,387 seeds of three voters held and the next one did not.
faults::Plan draw(const simnet::World& world, const Cluster& cluster, env::Duration trouble,
                  const std::vector<std::string>& victims) {
  faults::SwarmTargets targets;
  targets.servers = cluster.server_names();
  targets.durable = targets.servers;
  targets.clients = cluster.client_names();
  targets.regions = {"r0", "r1", "r2"};
  targets.as_durable = {.keeps = true, .message_checks = true};
  targets.as_server = targets.as_client = targets.as_durable;
  faults::SwarmOptions options;
  options.duration_ms = std::chrono::duration_cast<milliseconds>(trouble).count();
  options.faults_per_kind = 3;
  options.kind_off_percent = 65;
  faults::Plan plan = faults::draw_plan(world.root_key().child("plan"), targets, options);

  faults::SwarmTargets few = targets;
  few.servers = few.durable = victims;
  few.clients.clear();
  few.as_durable.copies = few.as_durable.disk_checks = few.as_durable.promises = true;
  for (faults::Fault& fault :
       faults::draw_plan(world.root_key().child("damage"), few, options).faults) {
    if (damages(fault.kind)) {
      faults::insert(plan, std::move(fault));
    }
  }
  return plan;
}

std::set<std::uint64_t> damaged_by(const faults::Plan& plan) {
  std::set<std::uint64_t> ids;
  for (const faults::Fault& fault : plan.faults) {
    for (const std::string& name : fault.hosts) {
      if (damages(fault.kind)) {
        ids.insert(std::stoull(name.substr(1)));
      }
    }
  }
  return ids;
}

void append(std::vector<std::string>& to, const std::vector<std::string>& from) {
  to.insert(to.end(), from.begin(), from.end());
}

// L3: within the limit a leader, a write, and all whose disks are honest with the same state. The
// writes of before are in it.
void check_liveness(Cluster& cluster, const std::set<std::uint64_t>& damaged, Verdict& verdict) {
  const std::uint64_t writes = cluster.history.writes();
  const simnet::Time healed = cluster.world.now();
  const auto left = [&] { return kLivenessLimit - (cluster.world.now() - healed); };
  if (!cluster.run_until([&] { return cluster.leader() != 0; }, left())) {
    verdict.violations.push_back("L3: no leader after healing");
  }
  if (!cluster.run_until([&] { return cluster.history.writes() > writes; }, left())) {
    verdict.violations.push_back("L3: no write succeeds after healing");
  }
  cluster.history.stop = true;
  cluster.run_for(seconds(4));  // those that were asked end
  const auto all_alike = [&] { return cluster.converged(cluster.safety.committed(), damaged); };
  if (!cluster.run_until(all_alike, left())) {
    verdict.violations.push_back("L3: the replicas do not converge");
  }
}

// A rotten page that SQLite rewrites with other changes stays as it was read: whoever had one may
// stop from then on.
bool excused(const faults::Nemesis& nemesis, const std::set<std::uint64_t>& damaged,
             const simnet::Abort& stop) {
  return nemesis.excuses_stop(stop.host, stop.at) ||
         (stop.host.front() == 'n' && damaged.contains(std::stoull(stop.host.substr(1))));
}

void check_stops(Cluster& cluster, const faults::Nemesis& nemesis,
                 const std::set<std::uint64_t>& damaged, Verdict& verdict) {
  for (const simnet::Abort& abort : cluster.world.aborts()) {
    verdict.violations.push_back(abort.host + " aborted: " + abort.what);
  }
  for (const simnet::Abort& stop : cluster.world.fail_stops()) {
    if (!excused(nemesis, damaged, stop)) {
      verdict.violations.push_back(stop.host + " stopped without a reason: " + stop.what);
    }
  }
}

void check_history(Cluster& cluster, const std::set<std::uint64_t>& damaged) {
  for (std::uint64_t id = 1; id <= cluster.size(); ++id) {
    if (!damaged.contains(id) && cluster.machine(id) != nullptr) {
      cluster.history.check(cluster.machine(id)->history());
      return;
    }
  }
}

simnet::DiskStats sum_of_disks(Cluster& cluster) {
  simnet::DiskStats sum;
  for (std::uint64_t id = 1; id <= cluster.size(); ++id) {
    const simnet::DiskStats& disk = cluster.host(id).disk().stats();
    sum.injected_errors += disk.injected_errors;
    sum.rotten_reads += disk.rotten_reads;
    sum.power_losses += disk.power_losses;
    sum.sectors.torn += disk.sectors.torn;
  }
  return sum;
}

}  // namespace

Verdict try_seed(std::uint64_t seed, const ClusterOptions& options) {
  Verdict verdict;
  Cluster cluster(seed, options);
  simnet::Random random(cluster.world.root_key().child("victims"));
  const faults::Plan plan =
      draw(cluster.world, cluster, options.trouble, draw_victims(random, options.voters));
  const std::set<std::uint64_t> damaged = damaged_by(plan);
  for (const std::uint64_t id : damaged) {
    cluster.safety.may_be_damaged(id);
  }
  verdict.plan = faults::to_json(plan).dump();
  faults::Nemesis nemesis(cluster.world, plan);
  nemesis.start();
  cluster.run_for(options.trouble);
  nemesis.heal();
  check_liveness(cluster, damaged, verdict);
  check_stops(cluster, nemesis, damaged, verdict);
  check_history(cluster, damaged);
  append(verdict.violations, cluster.safety.violations());
  append(verdict.violations, cluster.history.violations());

  verdict.digest = cluster.world.digest().value();
  verdict.writes = cluster.history.writes();
  verdict.reads = cluster.history.reads();
  verdict.elections = cluster.safety.elections();
  verdict.snapshots = cluster.safety.snapshots();
  verdict.distrusted = cluster.safety.distrusted_openings();
  verdict.damaged = damaged.size();
  verdict.disks = sum_of_disks(cluster);
  for (const std::uint64_t id : damaged) {
    std::set<std::uint64_t> without = damaged;
    without.erase(id);
    verdict.mended += cluster.converged(cluster.safety.committed(), without) ? 1 : 0;
  }
  return verdict;
}

}  // namespace replica_test
