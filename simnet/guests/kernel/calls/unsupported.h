// Words for a system call that is not simulated.
#pragma once

#include "simnet/guests/kernel/process.h"

namespace guests::kernel {

// The thread's latest call, such as "msgget(key = 0, flags = 0600) for System V message queues".
std::string describe_unsupported(Thread& thread);

}  // namespace guests::kernel
