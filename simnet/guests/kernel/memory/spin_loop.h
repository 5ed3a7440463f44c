// Recognises a thread that waits for another by reading memory in a loop, without a system call.
// Only one thread runs at a time, so it would wait for ever.
//
// The moment at which a thread is interrupted depends on the real machine, and must not show in the
// run. So the thread is single-stepped, and counts as spinning only if its registers and flags go
// through the same cycle again and again. It is left at one fixed state of that cycle. A loop that
// makes progress changes a register or a flag, and goes on as if nothing had happened.
//
// Limit: a loop that counts its rounds is not recognised, and neither is one of more than 1,000
// instructions.
#pragma once

#include <functional>

#include "simnet/guests/kernel/stub/channel.h"

namespace guests::kernel {

// `step` executes one instruction and updates `registers`; false: something else has happened, such
// as a system call.
bool is_spin_loop(const Registers& registers, const std::function<bool()>& step);

}  // namespace guests::kernel
