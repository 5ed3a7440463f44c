#include "traces/trial/engine/fault_plan.h"

#include <algorithm>
#include <set>

#include "faults/swarm.h"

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

faults::SwarmOptions swarm_options_of(const Setup& setup) {
  faults::SwarmOptions options{.duration_ms = std::chrono::milliseconds(setup.lasts).count(),
                               .kinds = setup.kinds.value_or(std::vector<faults::Kind>()),
                               .from_ms = setup.faults_from.count()};
  if (setup.programs) {  // its runs are too slow to be left without faults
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

bool may_prolong_faults(const Setup& setup) {
  return setup.programs && setup.programs->may_prolong_faults;
}

// The period of faults grows by the longest of them, and by at least `least`.
Setup with_plan_at_calls(Setup setup, const faults::Plan& plan, std::chrono::milliseconds least) {
  using std::chrono::milliseconds;
  // Workers and webhooks go on for a while after the last client.
  constexpr std::chrono::seconds kAfterClients{3};
  milliseconds longest = least;
  for (const faults::Fault& fault : plan.faults) {
    longest = std::max(longest, milliseconds(repeats(fault) ? 0 : fault.for_ms));
  }
  if (may_prolong_faults(setup)) {
    setup.lasts = std::chrono::ceil<std::chrono::seconds>(std::min<milliseconds>(
        setup.lasts + kAfterClients + longest, milliseconds(faults::kDay_ms)));
  }
  setup.plan = plan;
  return setup;
}

}  // namespace

faults::Plan draw_faults(const Setup& setup, const Run& run, simnet::StreamKey randomness,
                         const fuzz::Branch& branch) {
  if (setup.plan) {
    return *setup.plan;
  }
  if (setup.kinds && setup.kinds->empty()) {
    return {};
  }
  const faults::Swarm swarm{randomness, targets_of(run), swarm_options_of(setup)};
  return sparing(fuzz::branch_plan(swarm, branch), run);
}

// A kind that only one of 64 machines takes is in about one plan of 30.
std::vector<faults::Kind> idle_kinds(const Setup& setup) {
  constexpr std::uint64_t kPlans = 1000;
  simnet::World world(1);
  Run run(world);
  const std::unique_ptr<Scene> scene = setup.begin(run);
  std::vector<faults::Kind> idle = setup.kinds.value_or(std::vector<faults::Kind>());
  for (std::uint64_t i = 0; i < kPlans && !idle.empty(); ++i) {
    for (const faults::Fault& fault :
         draw_faults(setup, run, world.root_key().child(i), {}).faults) {
      std::erase(idle, fault.kind);
    }
  }
  return idle;
}

// Each short fault makes a client wait or retry, and those of one client add up.
Setup with_aimed_plan(Setup setup, const faults::Plan& plan, std::chrono::milliseconds until) {
  constexpr std::chrono::milliseconds kPerFault{300};
  setup = with_plan_at_calls(std::move(setup), plan, kPerFault * std::ssize(plan.faults));
  if (may_prolong_faults(setup)) {
    until = std::min(until, std::chrono::milliseconds(faults::kDay_ms));
    setup.lasts = std::max(setup.lasts, std::chrono::ceil<std::chrono::seconds>(until));
  }
  return setup;
}

Setup with_given_plan(Setup setup, const faults::Plan& plan) {
  using std::chrono::milliseconds;
  if (std::ranges::any_of(plan.faults, [](const auto& it) { return it.at_call.has_value(); })) {
    setup = with_plan_at_calls(std::move(setup), plan, {});
  }
  for (const faults::Fault& fault : plan.faults) {
    if (may_prolong_faults(setup) && milliseconds(fault.at_ms) < setup.lasts) {
      const milliseconds end(std::min(fault.at_ms + fault.for_ms, faults::kDay_ms));
      setup.lasts = std::max(setup.lasts, std::chrono::ceil<std::chrono::seconds>(end));
    }
  }
  setup.plan = plan;
  return setup;
}

}  // namespace trial
