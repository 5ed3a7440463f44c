// The names of system calls.
#pragma once

namespace guests::kernel {

// Null: the headers of Linux know none of this number. kernel.cmake generates it.
const char* system_call_name(long number);

}  // namespace guests::kernel
