#include "traces/trial/engine/draw.h"

#include "traces/trial/engine/fault_plan.h"
#include "traces/trial/engine/scenario.h"

namespace trial {

traces::Trace draw_recipe(const Setup& setup, Run& run, const Play& how,
                          const std::optional<Boot>& boot) {
  traces::Trace trace;
  trace.made_by = {setup.name, ""};
  trace.seed = how.seed;
  trace.scenario = scenario_of(setup, run.world());
  const simnet::StreamKey key = key_of(trace.seed);
  const auto plan_of = [&](const fuzz::Branch& branch) {
    return draw_faults(setup, run, key.child("faults"), after_start_up(branch, boot));
  };
  trace.plan = how.plan ? how.plan(plan_of) : plan_of(how.branch);
  simnet::Random random(key.child("steps"));
  trace.workload = workload_of(setup.steps ? setup.steps(random, how.branch) : std::vector<Step>());
  for (simnet::Tape::Entry& reseed : fuzz::branch_tape(after_start_up(how.branch, boot))) {
    if (!trace.tape.empty() && trace.tape.back().occurrence == reseed.occurrence) {
      trace.tape.pop_back();  // a trace has each choice once, and the later one counts
    }
    trace.tape.push_back(std::move(reseed));
  }
  if (boot) {
    trace.scenario[kBootMember] = to_json(*boot);
    if (wait_for_calls_from(*boot, trace.plan)) {
      trace.scenario[kBootMember][kArmsFaultsMember] = true;
    }
  }
  return trace;
}

}  // namespace trial
