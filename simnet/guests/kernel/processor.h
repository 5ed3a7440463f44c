// Runs the code of a guest on the real processor until it needs its kernel. Linux turns each of its
// system calls into a signal (PR_SET_SYSCALL_USER_DISPATCH in prctl(2)), so none is carried out for
// real.
#pragma once

#include <signal.h>
#include <ucontext.h>

#include <array>
#include <cstdint>
#include <functional>

namespace guests::kernel {

// The memory of all guests lies here, where Linux puts nothing by itself.
inline constexpr std::uintptr_t kGuestsBegin = 0x1000'0000'0000;
inline constexpr std::uintptr_t kGuestsEnd = 0x5000'0000'0000;

// The registers from x87 to AVX-512, as XSAVE stores them.
struct alignas(64) Vectors {
  Vectors();  // as at the start of a program
  std::array<unsigned char, 2688> bytes{};
};

struct Registers {
  greg_t& operator[](int which) { return general[static_cast<std::size_t>(which)]; }

  std::array<greg_t, NGREG> general{};
  std::uintptr_t thread_pointer = 0;
  Vectors vectors;
};

struct Trap {
  enum Kind { call, fault, second };  // `second`: of real processor time has passed
  Kind kind = call;
  siginfo_t signal{};
};

// Call this before each start of a guest: somebody may have forked, or set handlers for signals.
// Errors: std::runtime_error if this machine cannot run guests.
void prepare_processor();
Trap run_guest(Registers& registers);
// For work that follows pointers of a guest. It ends early at a bad one, without destructors.
void despite_faults(const std::function<void()>& work);

}  // namespace guests::kernel
