// The network interfaces of a host, as netdevice(7) shows them: lo and eth0.
#pragma once

#include "simnet/guests/kernel/process.h"

namespace guests::kernel {

// An ioctl(2) of a socket. Errors: Failure, and a Refusal for what is no question about them.
void ask_interfaces(Process& process, unsigned request, Address argument);

}  // namespace guests::kernel
