// The program of a stub, without any library. It empties its address space, and then does what the
// simulator orders (channel.h). Seccomp turns each system call of the guest into SIGSYS, and the
// handler of that signal hands the registers to the simulator. All threads of an address space run
// on the one real thread.
#include <asm/prctl.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/futex.h>
#include <linux/seccomp.h>
#include <sched.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/socket.h>

#include <algorithm>
#include <cstddef>
#include <utility>

#include "simnet/guests/kernel/stub/channel.h"
#include "simnet/guests/kernel/stub/system_call.h"

// stub_copy(to, from, bytes) returns how many bytes are left after a fault.
// stub_enter(registers) loads them all; only IRET sets the last three at once.
asm(R"(
  .local stub_stack
  .comm stub_stack, 65536, 4096
  .pushsection .text
  .globl _start
_start:
  lea stub_stack + 65536(%rip), %rsp
  call stub_main
stub_return_from_signal:
  mov $15, %eax
  syscall
stub_copy:
  mov %rdx, %rcx
stub_copying:
  rep movsb
  mov %rcx, %rax
  ret
stub_enter:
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
#pragma GCC visibility push(hidden)
extern "C" {
extern char stub_stack[65536], stub_copying[], stub_return_from_signal[];
std::size_t stub_copy(std::uintptr_t to, std::uintptr_t from, std::size_t bytes);
[[noreturn]] void stub_enter(const guests::kernel::Registers* registers);
[[noreturn]] void stub_main();
}
#pragma GCC visibility pop

namespace guests::kernel {
namespace {

static_assert(offsetof(Registers, thread_pointer) == 184 && offsetof(Registers, vectors) == 192);

constexpr std::uintptr_t kNoDescriptor = UINT32_MAX;
std::uintptr_t own_socket = kStubSocket;
std::uintptr_t own_lifeline = kNoDescriptor;

void require(bool condition, StubError error) {
  if (!condition) {
    system_call(SYS_exit_group, {static_cast<std::uintptr_t>(error)});
    __builtin_unreachable();
  }
}

void await_turn(Channel& channel) {
  if (channel.should_yield(Channel::kSimulator)) {
    system_call(SYS_sched_yield, {});
  }
  while (channel.must_sleep(Channel::kSimulator)) {
    system_call(SYS_futex,
                {address_of(&channel.turn), FUTEX_WAIT, Channel::kSimulator | Channel::kSleeps});
  }
}

void give_turn(Channel& channel) {
  if (channel.give_turn(Channel::kSimulator)) {
    system_call(SYS_futex, {address_of(&channel.turn), FUTEX_WAKE, 1});
  }
}

// Returns the copy. Null: it is not whole, because of a fault or for lack of room.
const void* fetch(Copies& into, Address at, std::size_t bytes) {
  if (at < kLowestAddress || bytes == 0 || into.count == into.pieces.size()) {
    return nullptr;
  }
  char* const copy = into.bytes.data() + into.used;
  std::size_t copied = std::min(bytes, into.bytes.size() - into.used);
  copied -= stub_copy(address_of(copy), at, copied);
  into.pieces[into.count++] = {at, copied};
  into.used += copied;
  return copied == bytes ? copy : nullptr;
}

void fetch_vectors(Copies& into, Address at, std::uint32_t count, bool with_content) {
  const auto* const parts = static_cast<const iovec*>(fetch(into, at, count * sizeof(iovec)));
  for (std::size_t i = 0; parts != nullptr && with_content && i < count; ++i) {
    fetch(into, address_of(parts[i].iov_base), parts[i].iov_len);
  }
}

void fetch_argument(Copies& into, Hint hint, Address at, std::uint32_t next) {
  if (hint.kind == Hint::object) {  // a text may end long before
    fetch(into, at, std::min<std::size_t>(hint.bytes, kPage - at % kPage));
  } else if (hint.kind == Hint::array) {
    fetch(into, at, std::size_t{hint.bytes} * next);
  } else if (hint.kind == Hint::gathered) {
    fetch_vectors(into, at, next, true);
  } else if (const auto* message = static_cast<const msghdr*>(fetch(into, at, hint.bytes))) {
    const bool is_sent = hint.kind == Hint::sent_message;
    fetch(into, address_of(message->msg_name), is_sent ? message->msg_namelen : 0);
    fetch_vectors(into, address_of(message->msg_iov),
                  static_cast<std::uint32_t>(message->msg_iovlen), is_sent);
  }
}

void fetch_arguments(Channel& channel, std::size_t call) {
  std::uint32_t next = 0;
  for (std::size_t i = kArgumentRegisters.size(); call < kCallNumbers && i-- > 0;) {
    const auto value = static_cast<Address>(channel.registers[kArgumentRegisters[i]]);
    fetch_argument(channel.read, channel.hints[call][i], value, next);
    next = static_cast<std::uint32_t>(value);
  }
}

void store_written(Copies& written) {
  Address from = address_of(written.bytes.data());
  for (std::size_t i = 0; i < written.count; from += written.pieces[i++].bytes) {
    stub_copy(written.pieces[i].at, from, written.pieces[i].bytes);
  }
}

std::uintptr_t receive_descriptor() {
  PassedDescriptor control;
  msghdr message{nullptr, 0, nullptr, 0, &control, sizeof control, 0};
  const long result = system_call(SYS_recvmsg, {own_socket, address_of(&message), MSG_DONTWAIT});
  require(result >= 0 && control.number >= 0, StubError::no_descriptor);
  return static_cast<std::uintptr_t>(control.number);
}

// Also makes sure that this process does not outlive the simulator.
void attach(std::uintptr_t channel) {
  require(system_call(SYS_mmap, {kChannelAddress, sizeof(Channel), PROT_READ | PROT_WRITE,
                                 MAP_SHARED | MAP_FIXED, channel}) >= 0,
          StubError::no_channel);
  system_call(SYS_close, {channel});
  require(system_call(SYS_prctl, {PR_SET_PDEATHSIG, SIGKILL}) == 0 &&
              system_call(SYS_getppid, {}) == own_channel().parent,
          StubError::parent_changed);
}

// False: this is the child.
bool fork_stub(Channel& channel) {
  const bool is_for_other = channel.order == Channel::Order::fork_for;
  const std::uintptr_t process_group = channel.arguments[0];
  const std::uintptr_t of_child = receive_descriptor();
  const std::uintptr_t socket = is_for_other ? receive_descriptor() : kNoDescriptor;
  const std::uintptr_t lifeline = is_for_other ? receive_descriptor() : kNoDescriptor;
  const long child = system_call(SYS_clone, {CLONE_PARENT | SIGCHLD});
  if (child != 0) {
    system_call(SYS_close, {of_child});
    if (is_for_other) {
      system_call(SYS_close, {socket});
      system_call(SYS_close, {lifeline});
    }
    channel.result = child;
    return true;
  }
  if (is_for_other) {
    require(system_call(SYS_setpgid, {0, process_group}) == 0, StubError::no_process_group);
    system_call(SYS_close, {std::exchange(own_socket, socket)});
    system_call(SYS_close, {std::exchange(own_lifeline, lifeline)});
  }
  attach(of_child);
  return false;
}

// False: this is the child of a fork, which has had no order yet.
bool carry_out(Channel& channel) {
  store_written(channel.written);
  channel.read.count = channel.read.used = 0;
  if (channel.order == Channel::Order::run) {
    stub_enter(&channel.registers);
  } else if (channel.order == Channel::Order::read) {
    fetch(channel.read, channel.wanted.at, channel.wanted.bytes);
  } else if (channel.order == Channel::Order::call) {
    channel.result = system_call(channel.call, channel.arguments);
  } else if (channel.order == Channel::Order::map_file) {
    channel.arguments[4] = receive_descriptor();
    channel.result = system_call(SYS_mmap, channel.arguments);
    system_call(SYS_close, {channel.arguments[4]});
  } else {
    return fork_stub(channel);
  }
  return true;
}

[[noreturn]] void serve(Channel& channel) {
  for (;;) {
    await_turn(channel);
    if (carry_out(channel)) {
      give_turn(channel);
    }
  }
}

void save_guest(Channel& channel, const siginfo_t& signal, const mcontext_t& state) {
  constexpr std::size_t kDescribedAt = 464;  // where Linux says how much it has stored
  const Address vectors = address_of(state.fpregs);
  const std::size_t stored = reinterpret_cast<_fpx_sw_bytes*>(vectors + kDescribedAt)->xstate_size;
  Registers& saved = channel.registers;
  stub_copy(address_of(&saved.general), address_of(state.gregs), (REG_EFL + 1) * sizeof(greg_t));
  stub_copy(address_of(&saved.vectors), vectors, std::min(stored, sizeof(Vectors)));
  stub_copy(address_of(&channel.signal), address_of(&signal), sizeof signal);
  asm volatile("rdfsbase %0" : "=r"(saved.thread_pointer));
}

// A quarter of SQLite's calls are of this kind. The simulator catches up with them at its next
// turn.
bool grant_lock(Channel& channel, long call) {
  constexpr off_t kFar = off_t{1} << 62;
  const Registers& guest = channel.registers;
  Counters& counters = channel.counters;
  if (call != SYS_fcntl || guest[REG_RSI] != F_SETLK || counters.uncontested_descriptor < 0 ||
      guest[REG_RDI] != counters.uncontested_descriptor ||
      channel.granted_count >= channel.granted.size() || counters.calls_until_pause <= 1 ||
      counters.points_until_change <= 1) {
    return false;
  }
  struct flock& lock = channel.granted[channel.granted_count];
  if (stub_copy(address_of(&lock), static_cast<Address>(guest[REG_RDX]), sizeof lock) != 0 ||
      lock.l_whence != SEEK_SET || lock.l_type < F_RDLCK || lock.l_type > F_UNLCK ||
      (lock.l_start | lock.l_len) < 0 || (lock.l_start | lock.l_len) >= kFar) {
    return false;
  }
  ++channel.granted_count;
  --counters.calls_until_pause;
  --counters.points_until_change;
  channel.registers[REG_RAX] = 0;
  return true;
}

// For the guest it never returns: stub_enter() leaves the stack of signals.
void on_signal(int number, const siginfo_t* signal, ucontext_t* context) {
  greg_t& place = context->uc_mcontext.gregs[REG_RIP];
  const bool is_sent = signal->si_code <= 0;  // by some process
  const bool is_own = static_cast<Address>(place) - kStubAddress < kChannelAddress - kStubAddress;
  if (is_sent && (is_own || number != kInterruptSignal)) {
    return;
  }
  if (is_own) {
    require(static_cast<Address>(place) == address_of(stub_copying), StubError::own_fault);
    place += 2;  // the length of REP MOVSB
    return;
  }
  Channel& channel = own_channel();
  save_guest(channel, *signal, context->uc_mcontext);
  if (number == SIGSYS) {
    if (signal->si_arch == AUDIT_ARCH_X86_64 && grant_lock(channel, signal->si_syscall)) {
      stub_enter(&channel.registers);
    }
    fetch_arguments(channel, static_cast<std::size_t>(signal->si_syscall));
  } else if (number == SIGSEGV) {  // mostly an instruction that the simulator emulates
    constexpr std::size_t kLongestEmulated_bytes = 3;
    fetch(channel.read, static_cast<Address>(place), kLongestEmulated_bytes);
  }
  give_turn(channel);
  serve(channel);
}

// All others are blocked: Ctrl-C is for the simulator. Without SA_ONSTACK the handler would write
// on the guest's stack. Without SA_NODEFER its signal would stay blocked, since it never returns.
void handle_signals() {
  constexpr std::uint64_t kHasRestorer = 0x400'0000;
  const stack_t stack{stub_stack, 0, sizeof stub_stack};
  require(system_call(SYS_sigaltstack, {address_of(&stack)}) == 0, StubError::no_signal_handlers);
  const std::array<std::uintptr_t, 4> action{reinterpret_cast<std::uintptr_t>(&on_signal),
                                             SA_SIGINFO | SA_ONSTACK | SA_NODEFER | kHasRestorer,
                                             address_of(stub_return_from_signal), 0};
  std::uint64_t blocked = UINT64_MAX;
  for (const unsigned number :
       {SIGSYS, SIGSEGV, SIGBUS, SIGILL, SIGFPE, SIGTRAP, kInterruptSignal}) {
    require(system_call(SYS_rt_sigaction, {number, address_of(&action), 0, sizeof blocked}) == 0,
            StubError::no_signal_handlers);
    blocked &= ~(std::uint64_t{1} << (number - 1));
  }
  require(
      system_call(SYS_rt_sigprocmask, {SIG_SETMASK, address_of(&blocked), 0, sizeof blocked}) == 0,
      StubError::no_signal_handlers);
}

// What Linux has mapped lies elsewhere in each run, and its vDSO reads the real clock.
void drop_inheritance() {
  constexpr Address kChannelEnd = kChannelAddress + (1 << 20);
  constexpr Address kLastAddress = 0x7fff'ffff'f000;
  static_assert(kChannelAddress + sizeof(Channel) <= kChannelEnd);
  system_call(SYS_munmap, {0, kStubAddress});
  system_call(SYS_munmap, {kChannelEnd, kLastAddress - kChannelEnd});
  if (system_call(SYS_close_range, {kFirstChannel, UINT32_MAX}) < 0) {
    for (std::uintptr_t number = kFirstChannel; number < 1024; ++number) {
      system_call(SYS_close, {number});
    }
  }
}

// Only the stub's own code makes real calls, and only such as reach nothing outside this process.
// So a guest that jumps there cannot open a file or a socket either.
constexpr auto filter() {
  constexpr std::array kAllowed{SYS_futex,      SYS_sched_yield,  SYS_mmap,    SYS_munmap,
                                SYS_mprotect,   SYS_mremap,       SYS_madvise, SYS_recvmsg,
                                SYS_close,      SYS_clone,        SYS_prctl,   SYS_getppid,
                                SYS_exit_group, SYS_rt_sigreturn, SYS_setpgid};
  constexpr std::uint16_t kLoad = BPF_LD | BPF_W | BPF_ABS;
  constexpr std::uint16_t kIfEqual = BPF_JMP | BPF_JEQ | BPF_K;
  constexpr std::uint32_t kPlace = offsetof(seccomp_data, instruction_pointer);
  constexpr sock_filter kTrap{BPF_RET | BPF_K, 0, 0, SECCOMP_RET_TRAP};
  constexpr std::array<sock_filter, 7> kHead{{{kLoad, 0, 0, kPlace + 4},
                                              {kIfEqual, 1, 0, kStubAddress >> 32},
                                              kTrap,
                                              {kLoad, 0, 0, offsetof(seccomp_data, arch)},
                                              {kIfEqual, 1, 0, AUDIT_ARCH_X86_64},
                                              kTrap,
                                              {kLoad, 0, 0, offsetof(seccomp_data, nr)}}};
  std::array<sock_filter, kHead.size() + 2 * kAllowed.size() + 1> all{};
  auto next = std::ranges::copy(kHead, all.begin()).out;
  for (const int number : kAllowed) {
    *next++ = {kIfEqual, 0, 1, static_cast<std::uint32_t>(number)};
    *next++ = {BPF_RET | BPF_K, 0, 0, SECCOMP_RET_ALLOW};
  }
  *next = kTrap;
  return all;
}

// Without NO_NEW_PRIVS only root may install a filter. Without SPEC_ALLOW, Linux before 5.16 turns
// on its mitigations of Spectre for the process, which slows the guest down.
void trap_calls_and_instructions() {
  static constexpr auto kFilter = filter();
  const sock_fprog program{kFilter.size(), const_cast<sock_filter*>(kFilter.data())};
  require(system_call(SYS_prctl, {PR_SET_TSC, PR_TSC_SIGSEGV}) == 0, StubError::no_seccomp);
  system_call(SYS_arch_prctl, {ARCH_SET_CPUID, 0});  // not every processor can
  require(system_call(SYS_prctl, {PR_SET_NO_NEW_PRIVS, 1}) == 0, StubError::no_seccomp);
  require(system_call(SYS_seccomp, {SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_SPEC_ALLOW,
                                    address_of(&program)}) == 0,
          StubError::no_seccomp);
}

}  // namespace
}  // namespace guests::kernel

void stub_main() {
  using namespace guests::kernel;
  require(address_of(stub_stack) - kStubAddress < kChannelAddress - kStubAddress,
          StubError::wrong_address);
  attach(kFirstChannel);
  system_call(SYS_prctl, {PR_SET_NAME, address_of("drawproof-stub")});
  system_call(SYS_prctl, {PR_SET_THP_DISABLE, 1});  // most guests are small and start often
  handle_signals();
  drop_inheritance();
  trap_calls_and_instructions();
  serve(own_channel());
}
