// Signals, the end of a process, and random numbers.
#include <signal.h>
#include <spawn.h>
#include <sys/random.h>
#include <sys/wait.h>
#include <ucontext.h>
#include <unistd.h>

#include <array>
#include <cstdarg>
#include <cstdlib>
#include <random>

#include "simnet/guests/modules/calls.h"
#include "simnet/guests/modules/real.h"
#include "simnet/guests/modules/stack.h"

namespace guests {

void replace_ends() {}

void replace_calls() {
  replace_sockets();
  replace_waits();
  replace_clocks();
  replace_threads();
  replace_names();
  replace_console();
  replace_streams();
  replace_files();
  replace_paths();
  replace_ends();
}

namespace {

int openssl_bytes(unsigned char* into, int size) {
  const auto bytes = static_cast<std::size_t>(size);
  if (Process* process = Process::current()) {
    process->fill_random(into, bytes);
    return 1;
  }
  for (std::size_t done = 0; done < bytes;) {
    const ssize_t got = REAL(getrandom)(into + done, bytes - done, 0);
    if (got <= 0) {
      return 0;
    }
    done += static_cast<std::size_t>(got);
  }
  return 1;
}

// OpenSSL's RAND_METHOD.
struct RandomMethod {
  int (*seed)(const void*, int) = [](const void*, int) { return 1; };
  int (*bytes)(unsigned char*, int) = &openssl_bytes;
  void (*cleanup)() = [] {};
  int (*add)(const void*, int, double) = [](const void*, int, double) { return 1; };
  int (*pseudorandom)(unsigned char*, int) = &openssl_bytes;
  int (*status)() = [] { return 1; };
};

constexpr std::array kDeadly = {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGABRT, Thread::kTooLong};
std::array<struct sigaction, NSIG> others;  // what the real process does about these signals

// A guest that does what is forbidden dies alone.
void died(int signal, siginfo_t*, void* context) {
  Process* process = Process::current();
  if (process != nullptr) {
    const auto place = static_cast<ucontext_t*>(context)->uc_mcontext.gregs[REG_RIP];
    if (signal == Thread::kTooLong && !in_guest(reinterpret_cast<const void*>(place))) {
      return;  // it may hold a lock of the C library; the signal comes again
    }
    process->die(signal == Thread::kTooLong
                     ? "it computes for ever: it has called nothing for " +
                           std::to_string(process->program().patience_s) + " s of processor time"
                     : std::string("killed by a signal: ") + ::strsignal(signal));
  }
  REAL(sigaction)(signal, &others[static_cast<std::size_t>(signal)], nullptr);
  ::raise(signal);
}

// What a signal does that a guest sends to itself.
int deliver(Process& process, int signal) {
  const auto found = process.handlers().find(signal);
  const bool ignored = signal == SIGCHLD || signal == SIGURG || signal == SIGWINCH || signal == 0;
  const auto handler = found == process.handlers().end() ? SIG_DFL : found->second.sa_handler;
  if (handler == SIG_IGN || (handler == SIG_DFL && ignored)) {
    return 0;
  }
  if (handler == SIG_DFL) {
    process.die(std::string("killed by a signal: ") + ::strsignal(signal));
  }
  handler(signal);
  return 0;
}

// Those of execl(3), which end with a null.
std::vector<char*> arguments_of(const char* first, va_list others) {
  std::vector<char*> arguments{const_cast<char*>(first)};
  while (arguments.back() != nullptr) {
    arguments.push_back(va_arg(others, char*));
  }
  return arguments;
}

}  // namespace

void seed_openssl(void* module) {
  static const RandomMethod method;
  using Set = int (*)(const RandomMethod*);
  if (const auto set = reinterpret_cast<Set>(::dlsym(module, "RAND_set_rand_method"))) {
    set(&method);
  }
}

void watch_signals() {
  for (const int signal : kDeadly) {
    struct sigaction action {};
    action.sa_sigaction = &died;
    action.sa_flags = SA_NODEFER | SA_ONSTACK | SA_SIGINFO;
    struct sigaction before {};
    REAL(sigaction)(signal, &action, &before);
    if (before.sa_sigaction != &died) {
      others[static_cast<std::size_t>(signal)] = before;
    }
  }
}

}  // namespace guests

using guests::Process;

extern "C" {

int pause() {
  if (Process::current() != nullptr) {
    guests::Thread::current()->wait_for_ever();
  }
  return REAL(pause)();
}
int sigaction(int signal, const struct sigaction* action, struct sigaction* before) noexcept {
  Process* process = Process::current();
  if (process == nullptr) {
    return REAL(sigaction)(signal, action, before);
  }
  struct sigaction& own = process->handlers()[signal];
  if (before != nullptr) {
    *before = own;
  }
  if (action != nullptr) {
    own = *action;
  }
  return 0;
}

sighandler_t signal(int number, sighandler_t handler) noexcept {
  if (Process::current() == nullptr) {
    return REAL(signal)(number, handler);
  }
  struct sigaction action {};
  action.sa_handler = handler;
  struct sigaction before {};
  sigaction(number, &action, &before);
  return before.sa_handler;
}
int kill(pid_t receiver, int signal) noexcept {
  Process* process = Process::current();
  return process == nullptr                      ? REAL(kill)(receiver, signal)
         : receiver == getpid() || receiver == 0 ? guests::deliver(*process, signal)
                                                 : guests::told(-ESRCH);
}
int raise(int signal) noexcept {
  return Process::current() == nullptr ? REAL(raise)(signal) : kill(0, signal);
}

void exit(int code) noexcept {
  if (Process* process = Process::current()) {
    process->exit(code);
  }
  REAL(exit)(code);
  __builtin_unreachable();
}
void _exit(int code) {
  if (Process* process = Process::current()) {
    process->exit_at_once(code);
  }
  REAL(_exit)(code);
  __builtin_unreachable();
}
void _Exit(int code) noexcept { _exit(code); }
void quick_exit(int code) noexcept { _exit(code); }

// Destructors of static objects, and functions of atexit(3).
int __cxa_atexit(void (*function)(void*), void* argument, void* module) noexcept {
  Process* process = Process::current();
  if (process != nullptr && guests::in_guest(module)) {
    process->at_exit([function, argument] { function(argument); });
    return 0;
  }
  return REAL(__cxa_atexit)(function, argument, module);
}
void __assert_fail(const char* what, const char* file, unsigned int line,
                   const char* function) noexcept {
  if (Process* process = Process::current()) {
    process->die(std::string("an assertion failed: ") + what);
  }
  REAL(__assert_fail)(what, file, line, function);
  __builtin_unreachable();
}
void abort() noexcept {
  if (Process* process = Process::current()) {
    process->die("abort() was called, for instance because of an exception that nobody caught");
  }
  REAL(abort)();
  __builtin_unreachable();
}
pid_t fork() noexcept {
  if (Process* process = Process::current()) {
    guests::refuse(*process, "fork()");
  }
  return REAL(fork)();
}
GUESTS_REFUSE(int, system, (const char* command), (command), )
GUESTS_REFUSE(std::FILE*, popen, (const char* command, const char* mode), (command, mode), )
GUESTS_REFUSE(int, execv, (const char* file, char* const* arguments), (file, arguments), noexcept)
GUESTS_REFUSE(int, execvp, (const char* file, char* const* arguments), (file, arguments), noexcept)
GUESTS_REFUSE(int, execve, (const char* file, char* const* arguments, char* const* environment),
              (file, arguments, environment), noexcept)
GUESTS_REFUSE(int, posix_spawn,
              (pid_t * child, const char* file, const posix_spawn_file_actions_t* actions,
               const posix_spawnattr_t* attributes, char* const* arguments,
               char* const* environment),
              (child, file, actions, attributes, arguments, environment), )
GUESTS_REFUSE(int, posix_spawnp,
              (pid_t * child, const char* file, const posix_spawn_file_actions_t* actions,
               const posix_spawnattr_t* attributes, char* const* arguments,
               char* const* environment),
              (child, file, actions, attributes, arguments, environment), )
int execl(const char* file, const char* argument, ...) noexcept {
  va_list list;
  va_start(list, argument);
  const std::vector<char*> arguments = guests::arguments_of(argument, list);
  va_end(list);
  return execv(file, arguments.data());
}
int execlp(const char* file, const char* argument, ...) noexcept {
  va_list list;
  va_start(list, argument);
  const std::vector<char*> arguments = guests::arguments_of(argument, list);
  va_end(list);
  return execvp(file, arguments.data());
}
pid_t getpid() noexcept {
  Process* process = Process::current();
  return process == nullptr ? REAL(getpid)()
                            : static_cast<pid_t>(1000 + process->host().incarnation());
}

ssize_t getrandom(void* into, std::size_t size, unsigned int flags) {
  Process* process = Process::current();
  if (process == nullptr) {
    return REAL(getrandom)(into, size, flags);
  }
  process->fill_random(into, size);
  return static_cast<ssize_t>(size);
}
void arc4random_buf(void* into, std::size_t size) noexcept {
  while (getrandom(into, size, 0) < 0) {
  }
}
std::uint32_t arc4random() noexcept {
  std::uint32_t number = 0;
  arc4random_buf(&number, sizeof number);
  return number;
}
std::uint32_t arc4random_uniform(std::uint32_t bound) noexcept {
  return bound == 0 ? 0 : arc4random() % bound;
}
int getentropy(void* into, std::size_t size) {
  return Process::current() == nullptr ? REAL(getentropy)(into, size)
                                       : (getrandom(into, size, 0), 0);
}

}  // extern "C"

// std::random_device reads a register of the processor, so the standard library's function itself
// is replaced. Its name is that of the Itanium C++ ABI, which all Linux compilers use.
extern "C" std::random_device::result_type guests_random(std::random_device* device) asm(
    "_ZNSt13random_device9_M_getvalEv");
extern "C" std::random_device::result_type guests_random(std::random_device* device) {
  using Function = std::random_device::result_type (*)(std::random_device*);
  if (Process* process = Process::current()) {
    return static_cast<std::random_device::result_type>(process->host().random("guest"));
  }
  static const auto library = guests::real<Function>("_ZNSt13random_device9_M_getvalEv");
  return library(device);
}
