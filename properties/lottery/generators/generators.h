// RapidCheck's generators of whole test cases.
#pragma once

#include <rapidcheck.h>

#include "properties/lottery/generators/case.h"

namespace properties {

// A small universe: up to 18 buyers in a rush of a few seconds, who submit things twice, while
// servers crash, the network splits and the bank or the payment provider misbehaves, also in
// a lasting state or at single calls.
//
// Each attempt to shrink it is a run of a universe, and RapidCheck has no limit. So shrinking ends
// after `shrinks_max` attempts, with the simplest failure so far.
rc::Gen<Case> any_case(int shrinks_max = 400);

}  // namespace properties
