// System calls for clocks, sleeping and timers.
#include <sys/time.h>
#include <sys/timerfd.h>

#include <cstring>

#include "simnet/guests/kernel/calls/calls.h"
#include "simnet/guests/times.h"

namespace guests::kernel {
namespace {

class TimerFile final : public OpenFile {
 public:
  TimerFile(Machine machine, clockid_t clock)
      : timer(machine, clock, [this] { announce(POLLIN); }) {}

  Events ready() override { return timer.expirations() > 0 ? POLLIN : 0; }
  long read(Transfer& into) override {
    require(into.bytes.size() >= sizeof(std::int64_t), EINVAL);
    const std::int64_t count = timer.take();
    if (count == 0) {
      return -EAGAIN;
    }
    std::memcpy(into.bytes.data(), &count, sizeof count);
    return sizeof count;
  }

  IntervalTimer timer;
};

bool is_of_processor(clockid_t clock) {
  return clock < 0 || clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID;
}

Duration take_reading(Process& process, clockid_t clock) {
  process.kernel.scheduler.count_readings(process, 1);
  return is_of_processor(clock) ? process.processor_time : process.machine.read(clock);
}

long sleep_on(Thread& thread, clockid_t clock, int flags, const timespec& time, timespec* left) {
  const Machine& machine = thread.process.machine;
  const bool absolute = (flags & TIMER_ABSTIME) != 0;
  const Time until =
      absolute ? machine.when(clock, length_of(time)) : machine.after(length_of(time));
  const long result = thread.retry(until, 0, -EINTR, [] { return -EAGAIN; });
  tell(result == 0 || absolute ? nullptr : left,
       timespec_of(std::max(until - machine.present(), {})));
  return result;
}

IntervalTimer& add_timer(Process& process, int id, clockid_t clock, const sigevent& event) {
  const auto ring = [&process, id, event] {
    process.timers.at(id).take();
    const auto thread = std::ranges::find(process.threads, event._sigev_un._tid, &Thread::id);
    const bool to_thread = event.sigev_notify == SIGEV_THREAD_ID && thread != process.threads.end();
    if (to_thread || event.sigev_notify == SIGEV_SIGNAL) {
      siginfo_t signal = signal_from(nullptr, event.sigev_signo, SI_TIMER);
      signal.si_value = event.sigev_value;
      signal.si_timerid = id;
      process.signals.send(signal, to_thread ? &*thread : nullptr);
    }
  };
  const Duration* const counted = is_of_processor(clock) ? &process.processor_time : nullptr;
  return process.timers.try_emplace(id, process.machine, clock, ring, counted).first->second;
}

constexpr sigevent kAlarm{{}, SIGALRM, SIGEV_SIGNAL, {}};

IntervalTimer& alarm_of(Process& process, int which) {
  if (which == ITIMER_REAL) {
    return add_timer(process, -1, CLOCK_MONOTONIC, kAlarm);
  }
  require(which == ITIMER_VIRTUAL || which == ITIMER_PROF, EINVAL);
  const sigevent event{{}, which == ITIMER_PROF ? SIGPROF : SIGVTALRM, SIGEV_SIGNAL, {}};
  return add_timer(process, -1 - which, CLOCK_PROCESS_CPUTIME_ID, event);
}

IntervalTimer& timer_of(Process& process, int id) {
  require(id >= 0 && process.timers.contains(id), EINVAL);
  return process.timers.at(id);
}

itimerval coarse(const itimerspec& fine) {
  return {timeval_of(length_of(fine.it_interval)), timeval_of(length_of(fine.it_value))};
}

void add_alarms(Calls& calls) {
  calls.add(SYS_alarm, [](Process& process, unsigned seconds) {
    itimerspec before{};
    alarm_of(process, ITIMER_REAL).set({{}, {seconds, 0}}, false, &before);
    return std::chrono::ceil<std::chrono::seconds>(length_of(before.it_value)).count();
  });
  calls.add(SYS_setitimer, [](Process& process, int which, const itimerval& to, itimerval* told) {
    itimerspec before{};
    alarm_of(process, which)
        .set({timespec_of(length_of(to.it_interval)), timespec_of(length_of(to.it_value))}, false,
             &before);
    tell(told, coarse(before));
  });
  calls.add(SYS_getitimer, [](Process& process, int which, itimerval& into) {
    into = coarse(alarm_of(process, which).setting());
  });
  calls.add(SYS_timer_create,
            [](Process& process, clockid_t clock, const sigevent* event, int& id) {
              if (event != nullptr && event->sigev_notify != SIGEV_NONE) {
                process.signals.action(event->sigev_signo);  // which refuses a wrong one
              }
              id = process.timers.empty() ? 0 : std::max(process.timers.rbegin()->first + 1, 0);
              add_timer(process, id, clock, event == nullptr ? kAlarm : *event);
            });
  calls.add(SYS_timer_settime,
            [](Process& process, int id, int flags, const itimerspec& to, itimerspec* before) {
              timer_of(process, id).set(to, (flags & TIMER_ABSTIME) != 0, before);
            });
  calls.add(SYS_timer_gettime, [](Process& process, int id, itimerspec& into) {
    into = timer_of(process, id).setting();
  });
  calls.add(SYS_timer_getoverrun,
            [](Process& process, int id) { return process.signals.overruns[id]; });
  calls.add(SYS_timer_delete,
            [](Process& process, int id) { require(process.timers.erase(id) == 1, EINVAL); });
}

}  // namespace

void add_time(Calls& calls) {
  add_alarms(calls);
  calls.add(SYS_clock_gettime, [](Process& process, clockid_t clock, timespec& into) {
    require(clock <= CLOCK_TAI, EINVAL);
    into = timespec_of(take_reading(process, clock));
  });
  calls.add(SYS_clock_getres, [](Process&, clockid_t, timespec* into) { tell(into, {0, 1}); });
  calls.add(SYS_gettimeofday, [](Process& process, timeval* into, struct timezone* zone) {
    tell(into, timeval_of(take_reading(process, CLOCK_REALTIME)));
    tell(zone, {});
  });
  calls.add(SYS_time, [](Process& process, time_t* into) {
    const time_t now = timespec_of(take_reading(process, CLOCK_REALTIME)).tv_sec;
    tell(into, now);
    return now;
  });
  calls.add(SYS_clock_nanosleep, sleep_on);
  calls.add(SYS_nanosleep, [](Thread& thread, const timespec& time, timespec* left) {
    return sleep_on(thread, CLOCK_MONOTONIC, 0, time, left);
  });
  calls.add(SYS_timerfd_create, [](Process& process, clockid_t clock, int flags) {
    return process.descriptors.add(std::make_shared<TimerFile>(process.machine, clock), flags);
  });
  calls.add(SYS_timerfd_settime,
            [](Process& process, int number, int flags, const itimerspec& to, itimerspec* before) {
              process.descriptors.as<TimerFile>(number, EINVAL)
                  ->timer.set(to, (flags & TFD_TIMER_ABSTIME) != 0, before);
            });
  calls.add(SYS_timerfd_gettime, [](Process& process, int number, itimerspec& into) {
    into = process.descriptors.as<TimerFile>(number, EINVAL)->timer.setting();
  });
  calls.add_constant(-EPERM, {SYS_clock_settime, SYS_settimeofday});
}

}  // namespace guests::kernel
