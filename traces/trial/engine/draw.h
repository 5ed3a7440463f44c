// The recipe that a seed, or a branch of it, draws for a setup.
#pragma once

#include "traces/trial/engine/boot.h"
#include "traces/trial/engine/setup.h"
#include "traces/trial/play.h"

namespace trial {

// As World::root_key() of a world with this seed.
inline simnet::StreamKey key_of(std::uint64_t seed) { return simnet::StreamKey(0).child(seed); }

// `run`: has all machines.
traces::Trace draw_recipe(const Setup& setup, Run& run, const Play& how,
                          const std::optional<Boot>& boot);

}  // namespace trial
