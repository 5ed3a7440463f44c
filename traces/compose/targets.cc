#include "traces/compose/targets.h"

#include <algorithm>
#include <set>

#include "system/input/options.h"

namespace compose {

aim::Targets targets_of(const Project& project, std::chrono::milliseconds faults_from,
                        const StartUpCalls& start_up_calls) {
  aim::Targets targets;
  targets.from = faults_from;
  targets.has_threads = true;
  targets.aims_at_effects = true;
  for (const Service& service : project.services) {
    if (service.role == Role::final || service.machines.empty()) {
      continue;
    }
    aim::Service& target =
        targets.services.emplace_back(aim::Service{.name = service.name,
                                                   .machines = service.machines,
                                                   .kinds = service.faults,
                                                   .is_client = service.role == Role::client,
                                                   .is_provider = service.is_bank});
    if (const auto calls = start_up_calls.find(service.name); calls != start_up_calls.end()) {
      target.start_up_calls = calls->second;
    }
    // Seeds draw no clock faults by default, because that would change the run of each seed.
    if (std::ranges::all_of(usual_faults(), [&](faults::Kind it) { return target.takes(it); })) {
      target.kinds.push_back(faults::Kind::clock_jump);
    }
  }
  targets.longest_hold = project.longest_hold.value_or(aim::kUsualLongestHold);
  targets.longest_outage = std::min(targets.longest_outage, targets.longest_hold);
  targets.seeds = std::min(targets.seeds, project.seeds_per_boot);
  targets.may_prolong_faults = !project.duration;
  // A history lacks the copy of a write, so the effect of that copy would count as an anomaly.
  targets.may_repeat = !project.history;
  targets.may_repeat_posts =
      project.repeats_posts.value_or(std::ranges::any_of(project.services, &Service::is_bank));
  targets.never_repeated = project.never_repeated;
  targets.has_seed_without_retries =
      project.has_clients_with(Retries::requests) || project.has_clients_with(Retries::restart);
  targets.date = project.date.value_or(simnet::kUsualDate);
  return targets;
}

std::string advice_on_repeats(const traces::Trace& trace) {
  std::set<std::string> repeated;
  for (const faults::Fault& fault : trace.plan.faults) {
    if (fault.at_call && repeats(fault)) {
      repeated.insert(fault.at_call->operation);
    }
  }
  if (repeated.empty()) {
    return {};
  }
  return "Repeats        if nobody can send that twice, write under x-drawproof:  never_repeat: " +
         input::harmless(faults::Json(repeated).dump()) + "\n";
}

}  // namespace compose
