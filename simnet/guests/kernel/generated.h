// What kernel.cmake puts into the library.
#pragma once

#include <string_view>

namespace guests::kernel {

// Null: the headers of Linux know none of this number.
const char* system_call_name(long number);
// The file that preload/ has become.
std::string_view preload_library();

}  // namespace guests::kernel
