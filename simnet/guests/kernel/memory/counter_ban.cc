#include "simnet/guests/kernel/memory/counter_ban.h"

#include <asm/prctl.h>
#include <pthread.h>
#include <signal.h>
#include <sys/prctl.h>

#include "simnet/guests/kernel/stub/system_call.h"

namespace guests::kernel {
namespace {

thread_local volatile bool is_counter_banned = false;
thread_local volatile bool is_counter_ban_lasting = false;
thread_local volatile bool is_cpuid_banned = false;
struct sigaction earlier_fault_handler;

void set_counter_ban(bool is_banned) {
  if (is_counter_banned != is_banned) {
    is_counter_banned = is_banned;
    system_call(SYS_prctl, {PR_SET_TSC, is_banned ? unsigned{PR_TSC_SIGSEGV} : PR_TSC_ENABLE});
  }
}

// The call fails on a processor that cannot make CPUID fault, where the stubs have no ban either.
void set_cpuid_ban(bool is_banned) {
  if (is_cpuid_banned != is_banned) {
    is_cpuid_banned = is_banned;
    system_call(SYS_arch_prctl, {ARCH_SET_CPUID, is_banned ? 0U : 1U});
  }
}

// The instruction is tried again. Any other fault then happens again, for the earlier handler.
void on_own_fault(int number, siginfo_t* fault, void* /*context*/) {
  // A new thread inherits the ban, but not the variable.
  is_cpuid_banned = system_call(SYS_arch_prctl, {ARCH_GET_CPUID}) == 0;
  const bool may_be_of_ban = (is_counter_banned || is_cpuid_banned) && fault->si_code == SI_KERNEL;
  lift_all_bans();
  if (may_be_of_ban) {
    return;
  }
  ::sigaction(number, &earlier_fault_handler, nullptr);
  if (fault->si_code <= 0) {
    ::raise(number);
  }
}

}  // namespace

void prepare_counter_ban() {
  [[maybe_unused]] static const int registered = ::pthread_atfork(nullptr, nullptr, lift_all_bans);
  struct sigaction action{}, earlier{};
  action.sa_sigaction = on_own_fault;
  action.sa_flags = SA_SIGINFO | SA_ONSTACK | SA_NODEFER;
  ::sigaction(SIGSEGV, &action, &earlier);
  if (earlier.sa_sigaction != on_own_fault) {
    earlier_fault_handler = earlier;
  }
}

void impose_bans(bool is_lasting) {
  is_counter_ban_lasting = is_lasting;
  set_cpuid_ban(true);
  set_counter_ban(true);
}

void lift_counter_ban() { set_counter_ban(is_counter_ban_lasting); }

void lift_all_bans() {
  is_counter_ban_lasting = false;
  set_cpuid_ban(false);
  set_counter_ban(false);
}

}  // namespace guests::kernel
