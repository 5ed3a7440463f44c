// What the shrinker of release 0.2.0 knew about the lottery's recipes. shrink() without a
// simplifier still does that. This unit is frozen, and its header is not installed.
#pragma once

#include "traces/shrink/shrinker.h"

namespace traces::released {

// Whether no member of the simplifier is set.
bool applies_to(const ShrinkOptions& options);

// It has no forms. The two passes below stand for them, and leave steps alone.
const Simplifier& simplifier();
bool make_plain(Shrinker& shrinker);
void simplify_intents(Shrinker& shrinker);

// The simplifier of the options, or else the one above.
const Simplifier& simplifier_of(const ShrinkOptions& options);

}  // namespace traces::released
