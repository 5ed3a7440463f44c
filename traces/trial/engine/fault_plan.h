// The faults of a run of a setup: which it gets, and how long they have.
#pragma once

#include "faults/plan.h"
#include "properties/engine/runs/branch.h"
#include "traces/trial/engine/setup.h"

namespace trial {

// `run`: has all machines. `randomness`: of the seed.
faults::Plan draw_faults(const Setup& setup, const Run& run, simnet::StreamKey randomness,
                         const fuzz::Branch& branch);

// Those of Setup::kinds that no seed can draw, because no machine takes them or is a target for
// them. Of the setup it calls only `begin`.
std::vector<faults::Kind> idle_kinds(const Setup& setup);

// The setup with this plan, and with time for its longest fault even if that strikes at the last
// call of a client. That time ends no earlier than `until`, unless the setup fixes it.
Setup with_aimed_plan(Setup setup, const faults::Plan& plan, std::chrono::milliseconds until);
// The same for a plan of the user. Each timed fault that begins also gets its whole length, unless
// the setup fixes how long faults strike.
Setup with_given_plan(Setup setup, const faults::Plan& plan);

}  // namespace trial
