// Carries out one run of a setup, from a snapshot of its start-up if there is one.
#pragma once

#include "properties/engine/runs/system.h"
#include "traces/trial/engine/setup.h"
#include "traces/trial/play.h"

namespace trial {

// As the functions of these names in traces/trial/play.h.
Played play(const Setup& setup, const Play& how);
traces::Trace recipe_of(const Setup& setup, const Play& how);

// The same facts, as every system reports them.
runs::Played described(Played played);

}  // namespace trial
