#include "traces/trial/fault_plan.h"

#include <algorithm>
#include <set>

#include "faults/swarm.h"
#include "traces/search/aimed/targets.h"

namespace trial {
namespace {

faults::SwarmTargets targets_of(const Run& run) {
  faults::SwarmTargets targets;
  std::set<std::string> regions;
  for (const auto& [name, machine] : run.machines()) {
    regions.insert(machine.region);
    (machine.client ? targets.clients : targets.servers).push_back(name);
    if (machine.standing.copies) {
      targets.replicas.push_back(name);
    } else if (machine.standing.keeps) {
      targets.durable.push_back(name);
    }
  }
  if (regions.size() > 1) {
    targets.regions.assign(regions.begin(), regions.end());
  }
  targets.as_client = {};
  return targets;
}

faults::SwarmOptions swarm_options_of(const Trial& trial) {
  faults::SwarmOptions options{.duration_ms = std::chrono::milliseconds(trial.lasts).count(),
                               .kinds = trial.kinds.value_or(std::vector<faults::Kind>()),
                               .from_ms = trial.faults_from.count()};
  if (trial.source) {  // its runs are too slow to be left without faults
    options.kind_off_percent = options.kinds.size() <= 2 ? 0 : options.kind_off_percent;
    options.faults_per_kind *=
        std::max<std::int64_t>(1, (options.duration_ms - options.from_ms) / 60'000);
  }
  return options;
}

// Leaves machines out of the faults that they do not take.
faults::Plan sparing(const faults::Plan& plan, const Run& run) {
  faults::Plan left;
  for (faults::Fault fault : plan.faults) {
    const bool needs_hosts =
        !fault.hosts.empty() || faults::shape_of(fault.kind).family != faults::Family::network;
    std::erase_if(fault.hosts, [&](const std::string& host) {
      return !run.machines().at(host).takes(fault.kind);
    });
    if (!needs_hosts || !fault.hosts.empty()) {
      left.faults.push_back(std::move(fault));
    }
  }
  return left;
}

bool may_prolong_faults(const Trial& trial) {
  return trial.source && trial.source->targets && trial.source->targets->may_prolong_faults;
}

}  // namespace

faults::Plan draw_faults(const Trial& trial, const Run& run, simnet::StreamKey randomness,
                         const fuzz::Branch& branch) {
  if (trial.plan) {
    return *trial.plan;
  }
  if (trial.kinds && trial.kinds->empty()) {
    return {};
  }
  const faults::Swarm swarm{randomness, targets_of(run), swarm_options_of(trial)};
  return sparing(fuzz::branch_plan(swarm, branch), run);
}

// A kind that only one of 64 machines takes is in about one plan of 30.
std::vector<faults::Kind> idle_kinds(const Trial& trial) {
  constexpr std::uint64_t kPlans = 1000;
  simnet::World world(1);
  Run run(world);
  const std::unique_ptr<Scene> scene = trial.begin(run);
  std::vector<faults::Kind> idle = trial.kinds.value_or(std::vector<faults::Kind>());
  for (std::uint64_t i = 0; i < kPlans && !idle.empty(); ++i) {
    for (const faults::Fault& fault :
         draw_faults(trial, run, world.root_key().child(i), {}).faults) {
      std::erase(idle, fault.kind);
    }
  }
  return idle;
}

Trial with_aimed_plan(Trial trial, const faults::Plan& plan) {
  using std::chrono::milliseconds;
  // Workers and webhooks go on for a while after the last client.
  constexpr std::chrono::seconds kAfterClients{3};
  milliseconds longest{};
  for (const faults::Fault& fault : plan.faults) {
    longest = std::max(longest, milliseconds(repeats(fault) ? 0 : fault.for_ms));
  }
  if (may_prolong_faults(trial)) {
    trial.lasts = std::chrono::ceil<std::chrono::seconds>(std::min<milliseconds>(
        trial.lasts + kAfterClients + longest, milliseconds(faults::kDay_ms)));
  }
  trial.plan = plan;
  return trial;
}

Trial with_given_plan(Trial trial, const faults::Plan& plan) {
  using std::chrono::milliseconds;
  if (std::ranges::any_of(plan.faults, [](const auto& it) { return it.at_call.has_value(); })) {
    trial = with_aimed_plan(std::move(trial), plan);
  }
  for (const faults::Fault& fault : plan.faults) {
    if (may_prolong_faults(trial) && milliseconds(fault.at_ms) < trial.lasts) {
      const milliseconds end(std::min(fault.at_ms + fault.for_ms, faults::kDay_ms));
      trial.lasts = std::max(trial.lasts, std::chrono::ceil<std::chrono::seconds>(end));
    }
  }
  trial.plan = plan;
  return trial;
}

}  // namespace trial
