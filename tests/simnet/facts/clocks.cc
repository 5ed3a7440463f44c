// These are facts of time(7). Resolutions and how late a wait ends are left out, because they
// depend on the machine.
#include <sys/time.h>

#include "tests/simnet/facts/facts.h"

namespace facts {
namespace {

void reading_clocks() {
  for (const clockid_t clock : {CLOCK_REALTIME, CLOCK_MONOTONIC, CLOCK_MONOTONIC_RAW,
                                CLOCK_REALTIME_COARSE, CLOCK_MONOTONIC_COARSE, CLOCK_BOOTTIME}) {
    const long before_ns = now_ns(clock);
    say_whether(("clock " + std::to_string(clock) + " advances").c_str(),
                eventually([=] { return now_ns(clock) > before_ns; }));
  }
  timespec unused{};
  say("clock_gettime, unknown clock", clock_gettime(99, &unused));
  timeval day{};
  gettimeofday(&day, nullptr);
  say_whether("the wall clocks agree", std::labs(day.tv_sec - time(nullptr)) < 100 &&
                                           std::labs(day.tv_sec - in_ms(0).tv_sec) < 100);
}

void spinning_on_clocks() {
  for (const clockid_t clock : {CLOCK_MONOTONIC, CLOCK_THREAD_CPUTIME_ID}) {
    const long until_ns = now_ns(clock) + kMillisecond_ns;
    while (now_ns(clock) < until_ns) {
    }
    say(clock == CLOCK_MONOTONIC ? "spinning on the clock" : "spinning on processor time", "ends");
  }
}

template <class Wait>
void say_lasts_3_ms(const char* what, Wait wait) {
  const long before_ns = now_ns();
  wait();
  say_whether(what, now_ns() - before_ns >= 3 * kMillisecond_ns);
}

int sleep_until(clockid_t clock, timespec until) {
  return clock_nanosleep(clock, TIMER_ABSTIME, &until, nullptr);
}

void sleeping() {
  say_lasts_3_ms("usleep lasts", [] { usleep(3000); });
  say_lasts_3_ms("poll lasts", [] { poll(nullptr, 0, 3); });
  say_lasts_3_ms("an absolute sleep lasts",
                 [] { sleep_until(CLOCK_MONOTONIC, in_ms(3, CLOCK_MONOTONIC)); });
  say_error("sleep by the wall clock", sleep_until(CLOCK_REALTIME, in_ms(2)));
  say_error("sleep until long ago", sleep_until(CLOCK_REALTIME, {1, 0}));
  say_error("sleep, too many nanoseconds", sleep_until(CLOCK_MONOTONIC, {0, kSecond_ns}));
  say_error("sleep, negative", sleep_until(CLOCK_MONOTONIC, {-1, 0}));
}

// An alarm would take a whole second to ring, so only setitimer, which shares its timer, rings.
void alarms() {
  mask(SIG_BLOCK, SIGALRM);
  say("first alarm", alarm(1000));
  itimerval left{};
  getitimer(ITIMER_REAL, &left);
  say_whether("getitimer sees the alarm", left.it_value.tv_sec > 500);
  say_whether("alarm tells the rest", alarm(0) > 500);
  say("cancelled alarm", alarm(0));
  const itimerval often{{0, 2000}, {0, 2000}};
  must(setitimer(ITIMER_REAL, &often, nullptr));
  say("setitimer rings", await_signal(SIGALRM).si_signo);
  say("setitimer rings again", await_signal(SIGALRM).si_signo);
  const itimerval off{};
  setitimer(ITIMER_REAL, &off, &left);
  say("setitimer tells the interval", left.it_interval.tv_usec);
}

timer_t started_timer(sigevent event, long period_ns) {
  timer_t timer{};
  must(timer_create(CLOCK_MONOTONIC, &event, &timer));
  const itimerspec setting{{0, period_ns}, {0, kMillisecond_ns}};
  must(timer_settime(timer, 0, &setting, nullptr));
  return timer;
}

void timer_with_thread() {
  static std::atomic<bool> rang;
  sigevent event{};
  event.sigev_notify = SIGEV_THREAD;
  event.sigev_notify_function = [](sigval) { rang = true; };
  started_timer(event, 0);
  say_whether("SIGEV_THREAD", eventually([] { return rang.load(); }));
}

void timers_sharing_a_signal() {
  mask(SIG_BLOCK, SIGRTMIN);
  started_timer({{1}, SIGRTMIN, SIGEV_SIGNAL, {}}, 0);
  started_timer({{2}, SIGRTMIN, SIGEV_SIGNAL, {}}, 0);
  nap();
  say("two timers with one signal, sum of values",
      await_signal(SIGRTMIN).si_int + await_signal(SIGRTMIN).si_int);
}

void timer_overruns() {
  mask(SIG_BLOCK, SIGUSR1);
  const timer_t timer = started_timer({{}, SIGUSR1, SIGEV_SIGNAL, {}}, kMillisecond_ns);
  nap();
  say_whether("si_overrun counts", await_signal(SIGUSR1).si_overrun > 0);
  say_whether("timer_getoverrun counts", timer_getoverrun(timer) > 0);
  say("timer_delete", timer_delete(timer));
}

}  // namespace

void tell_clocks() {
  reading_clocks();
  spinning_on_clocks();
  sleeping();
  alarms();
  timer_with_thread();
  timers_sharing_a_signal();
  timer_overruns();
}

}  // namespace facts
