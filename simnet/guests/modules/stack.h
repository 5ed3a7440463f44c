// Where a guest is in its program, for the message of its death.
#pragma once

#include <string>

namespace guests {

// The functions of the guest that the calling thread is in, the innermost first, such as "parse <
// serve < main". Those of Boost and of the C++ library are left out, unless there are no others.
// Empty: the calling thread is no guest, or its program has no symbols.
std::string stack();

// Whether the address lies in the program of a guest.
bool in_guest(const void* address);

}  // namespace guests
