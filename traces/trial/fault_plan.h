// The faults of a run of a trial: which it gets, and how long they have.
#pragma once

#include "faults/plan.h"
#include "traces/runs/branch.h"
#include "traces/trial/trial.h"

namespace trial {

// `run`: has all machines. `randomness`: of the seed.
faults::Plan draw_faults(const Trial& trial, const Run& run, simnet::StreamKey randomness,
                         const fuzz::Branch& branch);

// Those of Trial::kinds that no seed can draw, because no machine takes them or is a target for
// them. Of the trial it calls only `begin`.
std::vector<faults::Kind> idle_kinds(const Trial& trial);

// The trial with this plan, and with time for its longest fault even if that strikes at the last
// call of a client.
Trial with_aimed_plan(Trial trial, const faults::Plan& plan);
// The same for a plan of the user. Each timed fault that begins also gets its whole length, unless
// the trial fixes how long faults strike.
Trial with_given_plan(Trial trial, const faults::Plan& plan);

}  // namespace trial
