#include "simnet/guests/kernel/memory/counter_ban.h"

#include <signal.h>
#include <sys/prctl.h>

#include "simnet/guests/kernel/stub/system_call.h"

namespace guests::kernel {
namespace {

thread_local volatile bool is_counter_banned = false;
struct sigaction earlier_fault_handler;

void set_counter_ban(bool is_banned) {
  if (is_counter_banned != is_banned) {
    is_counter_banned = is_banned;
    system_call(SYS_prctl, {PR_SET_TSC, is_banned ? unsigned{PR_TSC_SIGSEGV} : PR_TSC_ENABLE});
  }
}

// The instruction is tried again. Any other fault then happens again, for the earlier handler.
void on_own_fault(int number, siginfo_t* fault, void* /*context*/) {
  if (is_counter_banned && fault->si_code == SI_KERNEL) {
    lift_counter_ban();
    return;
  }
  lift_counter_ban();
  ::sigaction(number, &earlier_fault_handler, nullptr);
  if (fault->si_code <= 0) {
    ::raise(number);
  }
}

}  // namespace

void prepare_counter_ban() {
  struct sigaction action{}, earlier{};
  action.sa_sigaction = on_own_fault;
  action.sa_flags = SA_SIGINFO | SA_ONSTACK | SA_NODEFER;
  ::sigaction(SIGSEGV, &action, &earlier);
  if (earlier.sa_sigaction != on_own_fault) {
    earlier_fault_handler = earlier;
  }
}

void impose_counter_ban() { set_counter_ban(true); }
void lift_counter_ban() { set_counter_ban(false); }

}  // namespace guests::kernel
