#include "simnet/guests/kernel/processor.h"

#include <asm/hwcap2.h>
#include <link.h>
#include <setjmp.h>
#include <sys/auxv.h>
#include <sys/prctl.h>
#include <unistd.h>

#include <algorithm>
#include <cstddef>
#include <cstring>
#include <ctime>
#include <stdexcept>
#include <string_view>

#include "simnet/guests/kernel/fiber.h"

// Saves as guests_switch_stack() does, and loads all registers. Only IRET sets the last three at
// once.
asm(R"(
  .pushsection .text
  .globl guests_enter
guests_enter:
  push %rbp; push %rbx; push %r12; push %r13; push %r14; push %r15
  mov %rsp, (%rsi)
  mov $0xe7, %eax; xor %edx, %edx; xrstor64 192(%rdi)
  mov 184(%rdi), %rax; wrfsbase %rax
  mov %ss, %eax; push %rax; push 120(%rdi); push 136(%rdi)
  mov %cs, %eax; push %rax; push 128(%rdi)
  mov 0(%rdi), %r8; mov 8(%rdi), %r9; mov 16(%rdi), %r10; mov 24(%rdi), %r11
  mov 32(%rdi), %r12; mov 40(%rdi), %r13; mov 48(%rdi), %r14; mov 56(%rdi), %r15
  mov 72(%rdi), %rsi; mov 80(%rdi), %rbp; mov 88(%rdi), %rbx; mov 96(%rdi), %rdx
  mov 104(%rdi), %rax; mov 112(%rdi), %rcx; mov 64(%rdi), %rdi
  iretq
  .popsection
)");
extern "C" void guests_enter(guests::kernel::Registers* registers, void** kernel);

namespace guests::kernel {
namespace {

static_assert(offsetof(Registers, thread_pointer) == 184 && offsetof(Registers, vectors) == 192);

constexpr int kSecondSignal = 61;  // one of the real-time signals

// Of one real thread. A handler finds it as its own stack, because thread-local variables are those
// of the guest then.
struct Processor {
  Processor* self = this;
  volatile char dispatch = SYSCALL_DISPATCH_FILTER_ALLOW;
  pid_t prepared_in = 0;
  std::uintptr_t thread_pointer = 0;
  Registers* guest = nullptr;  // null: the kernel runs
  void* kernel = nullptr;
  Trap trap;
  sigjmp_buf* way_out = nullptr;
  char stack[256 << 10];
};
thread_local Processor* own_processor = nullptr;  // never freed: Linux keeps its address
struct sigaction earlier_handlers[NSIG];

void leave_guest(Processor& processor, const siginfo_t& signal, const mcontext_t& state) {
  constexpr std::size_t kDescribedAt = 464;  // where Linux says how much it has stored
  const auto* vectors = reinterpret_cast<const unsigned char*>(state.fpregs);
  _fpx_sw_bytes stored{};
  std::memcpy(&stored, vectors + kDescribedAt, sizeof stored);
  Registers& guest = *processor.guest;
  std::copy_n(state.gregs, REG_EFL + 1, guest.general.begin());
  std::memcpy(guest.vectors.bytes.data(), vectors,
              std::min<std::size_t>(stored.xstate_size, sizeof(Vectors)));
  processor.guest = nullptr;
  processor.trap = {signal.si_signo == SIGSYS          ? Trap::call
                    : signal.si_signo == kSecondSignal ? Trap::second
                                                       : Trap::fault,
                    signal};
  void* never_resumed = nullptr;
  guests_switch_stack(&never_resumed, processor.kernel);
}

[[gnu::no_stack_protector]] void on_trap(int number, siginfo_t* signal, void* raw) {
  const auto& context = *static_cast<ucontext_t*>(raw);
  auto* processor = static_cast<Processor*>(context.uc_stack.ss_sp);
  const bool is_ours = processor != nullptr && processor->self == processor;
  const auto place = static_cast<std::uintptr_t>(context.uc_mcontext.gregs[REG_RIP]);
  if (number == kSecondSignal && (place < kGuestsBegin || place >= kGuestsEnd)) {
    return;
  }
  if (is_ours && processor->guest != nullptr) {
    asm volatile("wrfsbase %0" : : "r"(processor->thread_pointer) : "memory");
    processor->dispatch = SYSCALL_DISPATCH_FILTER_ALLOW;
    leave_guest(*processor, *signal, context.uc_mcontext);
  }
  if (is_ours && processor->way_out != nullptr) {
    siglongjmp(*processor->way_out, 1);
  }
  ::sigaction(number, &earlier_handlers[number], nullptr);  // the fault happens again for that one
  if (signal->si_code <= 0) {
    ::raise(number);
  }
}

// The calls of the real process's C library stay real, so that its handler for Ctrl-C works while a
// guest runs. Guests have copies of their own.
int dispatch_all_but_libc(dl_phdr_info* library, std::size_t, void*) {
  const bool is_libc = std::string_view(library->dlpi_name).ends_with("/libc.so.6");
  for (int i = 0; is_libc && i < library->dlpi_phnum; ++i) {
    const Elf64_Phdr& part = library->dlpi_phdr[i];
    if (part.p_type == PT_LOAD && (part.p_flags & PF_X) != 0) {
      return ::prctl(PR_SET_SYSCALL_USER_DISPATCH, PR_SYS_DISPATCH_ON,
                     library->dlpi_addr + part.p_vaddr, part.p_memsz,
                     &own_processor->dispatch) == 0;
    }
  }
  return 0;
}

void count_seconds() {
  sigevent event{};
  event.sigev_notify = SIGEV_THREAD_ID;
  event.sigev_signo = kSecondSignal;
  event._sigev_un._tid = ::gettid();
  const itimerspec each_second{{1, 0}, {1, 0}};
  if (timer_t timer{}; ::timer_create(CLOCK_THREAD_CPUTIME_ID, &event, &timer) == 0) {
    ::timer_settime(timer, 0, &each_second, nullptr);
  }
}

}  // namespace

Vectors::Vectors() {
  constexpr std::uint32_t kNoExceptions = 0x1f80;
  std::memcpy(&bytes[offsetof(_libc_fpstate, mxcsr)], &kNoExceptions, sizeof kNoExceptions);
}

void prepare_processor() {
  if (own_processor == nullptr) {
    own_processor = new Processor;
  }
  const stack_t stack{own_processor, 0, sizeof(Processor)};
  ::sigaltstack(&stack, nullptr);
  for (const int number : {SIGSYS, SIGSEGV, SIGBUS, SIGILL, SIGFPE, SIGTRAP, kSecondSignal}) {
    struct sigaction action{}, earlier{};
    action.sa_sigaction = on_trap;
    action.sa_flags = SA_SIGINFO | SA_ONSTACK | SA_NODEFER | SA_RESTART;
    ::sigaction(number, &action, &earlier);
    if (earlier.sa_sigaction != on_trap) {
      earlier_handlers[number] = earlier;
    }
  }
  if (own_processor->prepared_in == ::getpid()) {
    return;
  }
  if ((::getauxval(AT_HWCAP2) & HWCAP2_FSGSBASE) == 0 ||
      ::dl_iterate_phdr(dispatch_all_but_libc, nullptr) == 0) {
    throw std::runtime_error(
        "this machine does not hand over system calls, which needs Linux 5.11 and a processor with "
        "FSGSBASE. Build the guest with drawproof_guest(... MODULE)");
  }
  asm volatile("rdfsbase %0" : "=r"(own_processor->thread_pointer));
  count_seconds();
  own_processor->prepared_in = ::getpid();
}

Trap run_guest(Registers& registers) {
  Processor& processor = *own_processor;
  processor.guest = &registers;
  processor.dispatch = SYSCALL_DISPATCH_FILTER_BLOCK;
  guests_enter(&registers, &processor.kernel);
  return processor.trap;
}

void despite_faults(const std::function<void()>& work) {
  sigjmp_buf way_out;
  own_processor->way_out = &way_out;
  if (sigsetjmp(way_out, 0) == 0) {
    work();
  }
  own_processor->way_out = nullptr;
}

}  // namespace guests::kernel
