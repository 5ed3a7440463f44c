// The control messages of sendmsg(2) and recvmsg(2). Only SCM_RIGHTS is simulated.
#pragma once

#include <sys/socket.h>

#include "simnet/guests/kernel/process.h"

namespace guests::kernel {

PassedFiles files_to_pass(Process& process, const msghdr& message);
// Gives the process descriptors for them, as far as the message has room. `flags`: of recvmsg(2).
void accept_files(Process& process, const PassedFiles& files, msghdr& message, int flags);

}  // namespace guests::kernel
