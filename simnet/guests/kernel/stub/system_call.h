// A system call without the C library.
#pragma once

#include <sys/syscall.h>

#include <array>
#include <cstdint>

namespace guests::kernel {

// Returns the result or -errno.
[[gnu::always_inline]] inline long system_call(long number,
                                               const std::array<std::uintptr_t, 6>& arguments) {
  asm volatile("mov %4, %%r10; mov %5, %%r8; mov %6, %%r9; syscall"
               : "+a"(number)
               : "D"(arguments[0]), "S"(arguments[1]), "d"(arguments[2]), "rme"(arguments[3]),
                 "rme"(arguments[4]), "rme"(arguments[5])
               : "rcx", "r8", "r9", "r10", "r11", "memory");
  return number;
}

inline std::uintptr_t address_of(const void* place) {
  return reinterpret_cast<std::uintptr_t>(place);
}

}  // namespace guests::kernel
