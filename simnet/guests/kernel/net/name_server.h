// The world's names (simnet/names.h) as a server of DNS (RFC 1035) at 127.0.0.53, and at Docker's
// 127.0.0.11. So every resolver finds them: the C library's, and those that programs bring along.
#pragma once

#include "simnet/guests/kernel/kernel.h"

namespace guests::kernel {

// Calls `answer` when the name service has taken its time, and never for what is no question.
void ask_name_server(Kernel& kernel, std::string query,
                     std::function<void(const std::string&)> answer);

}  // namespace guests::kernel
