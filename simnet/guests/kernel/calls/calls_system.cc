// System calls about the process and its machine: its name, its limits, random numbers.
#include <sys/prctl.h>
#include <sys/sysinfo.h>
#include <sys/times.h>
#include <sys/utsname.h>

#include "simnet/guests/kernel/calls/calls.h"
#include "simnet/guests/kernel/files/made_up.h"

namespace guests::kernel {
namespace {

void set_limit(Process& caller, int id, int what, const rlimit* wanted, rlimit* told) {
  Process& process = process_at(caller, id);
  require(what >= 0 && what < RLIM_NLIMITS, EINVAL);
  rlimit& limit =
      process.limits.try_emplace(what, rlimit{RLIM_INFINITY, RLIM_INFINITY}).first->second;
  const rlimit before = limit;
  if (wanted != nullptr) {
    require(wanted->rlim_cur <= wanted->rlim_max, EINVAL);
    require(wanted->rlim_max <= limit.rlim_max || caller.capabilities.has(CAP_SYS_RESOURCE), EPERM);
    require(what != RLIMIT_NOFILE || wanted->rlim_max <= kMostDescriptors, EPERM);
    limit = *wanted;
    process.descriptors.limit = static_cast<int>(process.limits.at(RLIMIT_NOFILE).rlim_cur);
  }
  tell(told, before);
}

long control_process(Thread& thread, int what, Address value, std::uint64_t second) {
  Process& process = thread.process;
  switch (what) {
    case PR_SET_NAME:
      thread.name = process.memory->read_text(value, Thread::kLongestName);
      return 0;
    case PR_GET_NAME:
      process.memory->write(value, thread.name + '\0');
      return 0;
    case PR_SET_PDEATHSIG:
      require(value < _NSIG, EINVAL);
      process.signal_at_parents_death = static_cast<int>(value);
      return 0;
    case PR_GET_PDEATHSIG:
      process.memory->write(value, bytes_of(process.signal_at_parents_death));
      return 0;
    case PR_GET_CHILD_SUBREAPER:
      process.memory->write(value, bytes_of(process.adopts_orphans ? 1 : 0));
      return 0;
    case PR_SET_CHILD_SUBREAPER:
      process.adopts_orphans = value != 0;
      return 0;
    case PR_GET_DUMPABLE:
      return 1;
    case PR_SET_DUMPABLE:
    case PR_SET_THP_DISABLE:
    case PR_GET_THP_DISABLE:
    case PR_GET_SECCOMP:
    case PR_SET_TIMERSLACK:
      return 0;
    default:
      return process.capabilities.control(what, value, second).value_or(-EINVAL);
  }
}

}  // namespace

void add_system(Calls& calls) {
  calls.add(SYS_prlimit64, set_limit);
  calls.add(SYS_getrlimit, [](Process& process, int what, rlimit* told) {
    set_limit(process, 0, what, nullptr, told);
  });
  calls.add(SYS_setrlimit, [](Process& process, int what, const rlimit& wanted) {
    set_limit(process, 0, what, &wanted, nullptr);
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
    process.kernel.hostname().copy(into.nodename, sizeof into.nodename - 1);
  });
  calls.add(SYS_sysinfo, [](Process& process, struct sysinfo& into) {
    into = {};
    into.uptime = process.machine.read(CLOCK_MONOTONIC) / std::chrono::seconds(1);
    into.totalram = into.freeram = kMemory_bytes;
    into.mem_unit = into.procs = 1;
  });
  calls.add(SYS_chroot, [](Process& process) {
    if (process.capabilities.has(CAP_SYS_CHROOT)) {
      process.kernel.note_gap("chroot() answers EPERM");
    }
    return -EPERM;
  });
  calls.add(SYS_getrusage, [](Process& process, int whose, rusage& into) {
    into = {};
    into.ru_utime = timeval_of(whose == RUSAGE_CHILDREN ? Duration() : process.processor_time);
  });
  calls.add(SYS_times, [](Process& process, tms* into) {
    tell(into, {process.processor_time / std::chrono::milliseconds(10), 0, 0, 0});
    return process.machine.read(CLOCK_MONOTONIC) / std::chrono::milliseconds(10);
  });
}

}  // namespace guests::kernel
