// How the lottery's recipes become simpler.
#pragma once

#include "properties/engine/shrink/shrink.h"

namespace witness {

traces::Simplifier simplifier();

}  // namespace witness
