// System calls about the process and its machine: who it is, its limits, random numbers.
#include <sys/prctl.h>
#include <sys/sysinfo.h>
#include <sys/times.h>
#include <sys/utsname.h>

#include "simnet/guests/kernel/calls/calls.h"

namespace guests::kernel {
namespace {

void set_limit(Process& process, int, int what, const rlimit* wanted, rlimit* told) {
  rlimit& limit =
      process.limits.try_emplace(what, rlimit{RLIM_INFINITY, RLIM_INFINITY}).first->second;
  const rlimit before = limit;
  if (wanted != nullptr) {
    require(wanted->rlim_cur <= wanted->rlim_max, EINVAL);
    require(wanted->rlim_max <= limit.rlim_max, EPERM);
    limit = *wanted;
    process.descriptors.limit = static_cast<int>(process.limits.at(RLIMIT_NOFILE).rlim_cur);
  }
  tell(told, before);
}

void control_process(Thread& thread, int what, Address name) {
  constexpr std::size_t kLongest = 15;
  if (what == PR_SET_NAME) {
    thread.name = thread.process.memory->read_text(name, kLongest);
  } else if (what == PR_GET_NAME) {
    thread.process.memory->write(name, thread.name.substr(0, kLongest) + '\0');
  } else {
    require(what == PR_SET_DUMPABLE || what == PR_SET_PDEATHSIG || what == PR_SET_THP_DISABLE ||
                what == PR_SET_NO_NEW_PRIVS || what == PR_SET_TIMERSLACK,
            EINVAL);
  }
}

void add_identity(Calls& calls) {
  for (const long number : {SYS_getpid, SYS_getpgrp, SYS_getpgid, SYS_getsid, SYS_setsid}) {
    calls.add(number, [](Process& process) { return process.id; });
  }
  for (const long number : {SYS_setuid, SYS_setgid}) {
    calls.add(number, [](Process&, unsigned id) { require(id == kUser, EPERM); });
  }
  for (const long number : {SYS_getresuid, SYS_getresgid}) {
    calls.add(number, [](Process&, unsigned& real, unsigned& effective, unsigned& saved) {
      real = effective = saved = kUser;
    });
  }
  calls.add_constant(kUser, {SYS_getuid, SYS_geteuid, SYS_getgid, SYS_getegid});
  calls.add_constant(1, {SYS_getppid});
  calls.add_constant(0, {SYS_getgroups, SYS_setpgid});
  calls.add_constant(-EPERM, {SYS_setgroups, SYS_chroot});
  calls.add_constant(-ENOSYS, {SYS_capget, SYS_seccomp});
}

}  // namespace

void add_system(Calls& calls) {
  add_identity(calls);
  calls.add(SYS_prlimit64, set_limit);
  calls.add(SYS_getrlimit, [](Process& process, int what, rlimit* told) {
    set_limit(process, 0, what, nullptr, told);
  });
  calls.add(SYS_prctl, control_process);
  calls.add(SYS_getrandom, [](Process& process, Address into, std::size_t bytes) {
    constexpr std::size_t kMost_bytes = (32 << 20) - 1;
    std::string random(std::min(bytes, kMost_bytes), '\0');
    process.machine.fill_random(random);
    process.memory->write(into, random);
    return random.size();
  });
  calls.add(SYS_uname, [](Process& process, utsname& into) {
    into = {"Linux", "", "6.1.0", "#1 drawproof", "x86_64", "(none)"};
    process.machine.name().copy(into.nodename, sizeof into.nodename - 1);
  });
  calls.add(SYS_sysinfo, [](Process& process, struct sysinfo& into) {
    into = {};
    into.uptime = process.machine.read(CLOCK_MONOTONIC) / std::chrono::seconds(1);
    into.totalram = into.freeram = 8UL << 30;
    into.mem_unit = into.procs = 1;
  });
  calls.add(SYS_getrusage, [](Process&, int, rusage& into) { into = {}; });
  calls.add(SYS_times, [](Process& process, tms* into) {
    tell(into, {});
    return process.machine.read(CLOCK_MONOTONIC) / std::chrono::milliseconds(10);
  });
}

}  // namespace guests::kernel
