// These are facts of signal(7). Which of several willing threads gets a signal is left out.
#include <semaphore.h>
#include <sys/epoll.h>
#include <sys/signalfd.h>

#include "tests/simnet/facts/facts.h"

namespace facts {
namespace {

std::atomic<int> signals_caught;

void count_signals(int signal, int flags = 0) {
  signals_caught = 0;
  handle(signal, flags, [](int, siginfo_t*, void*) { ++signals_caught; });
}

bool is_pending(int signal) {
  sigset_t set;
  sigpending(&set);
  return sigismember(&set, signal) == 1;
}

// The caller gets signals all through the call, so that one comes while it waits.
template <class Call>
void say_interrupted(const char* what, int flags, Call call) {
  count_signals(SIGUSR1, flags);
  std::atomic<bool> done = false;
  std::thread sender([&done, target = pthread_self()] {
    while (!done) {
      pthread_kill(target, SIGUSR1);
      usleep(1000);
    }
  });
  const long result = call();
  const int error = errno;
  done = true;
  sender.join();
  errno = error;
  say(what, result);
}

void interrupted_calls() {
  const Ends ends = tcp_ends();
  char byte;
  sem_t never;
  sem_init(&never, 0, 0);
  say_interrupted("interrupted read", 0, [&] { return read(ends.near, &byte, 1); });
  say_interrupted("interrupted accept", 0, [] { return accept_from(tcp_listener()); });
  say_interrupted("interrupted sem_wait", 0, [&] { return sem_wait(&never); });
}

void restarted_calls() {
  const Ends ends = tcp_ends();
  char bytes[9];
  say_interrupted("SA_RESTART, read", SA_RESTART, [&] {
    const auto writer = soon([&] { put(ends.far, "abc"); });
    return read(ends.near, bytes, 1);
  });
  say_interrupted("SA_RESTART, MSG_WAITALL is partial", SA_RESTART,
                  [&] { return recv(ends.near, bytes, sizeof bytes, MSG_WAITALL); });
  say_interrupted("SA_RESTART, write is partial", SA_RESTART, [] {
    const int far = pipe_ends().far;
    return put(far, std::string(1 << 20, 'x')) == fcntl(far, F_GETPIPE_SZ);
  });
  set_option(ends.near, SO_RCVTIMEO, timeval{100, 0});
  say_interrupted("SA_RESTART, SO_RCVTIMEO", SA_RESTART, [&] { return read(ends.near, bytes, 1); });
}

void calls_never_restarted() {
  say_interrupted("SA_RESTART, poll", SA_RESTART, [] { return poll(nullptr, 0, -1); });
  say_interrupted("SA_RESTART, select", SA_RESTART,
                  [] { return select(0, nullptr, nullptr, nullptr, nullptr); });
  epoll_event event{};
  say_interrupted("SA_RESTART, epoll_wait", SA_RESTART,
                  [&] { return epoll_wait(epoll_create1(0), &event, 1, -1); });
  say_interrupted("SA_RESTART, pause", SA_RESTART, pause);
  const timespec length{1000, 0};
  timespec left{};
  say_interrupted("SA_RESTART, nanosleep", SA_RESTART, [&] { return nanosleep(&length, &left); });
  say_whether("nanosleep tells the rest", left.tv_sec > 500 && left.tv_sec <= 1000);
}

void broken_pipes() {
  count_signals(SIGPIPE);
  const int shut = tcp_ends().near;
  shutdown(shut, SHUT_WR);
  send(shut, "x", 1, MSG_NOSIGNAL);
  say("SIGPIPE, MSG_NOSIGNAL", signals_caught.exchange(0));
  put(shut, "x");
  say("SIGPIPE, tcp", signals_caught.exchange(0));
  const Ends ends = pipe_ends();
  close(ends.near);
  put(ends.far, "x");
  say("SIGPIPE, pipe", signals_caught.exchange(0));
  const int datagrams = local_ends(SOCK_DGRAM).near;
  shutdown(datagrams, SHUT_WR);
  put(datagrams, "x");
  say("SIGPIPE, datagrams", signals_caught.exchange(0));
}

void blocked_signals() {
  for (const int signal : {SIGUSR2, SIGRTMIN}) {
    count_signals(signal);
    mask(SIG_BLOCK, signal);
    raise(signal);
    raise(signal);
    mask(SIG_UNBLOCK, signal);
    say(signal == SIGUSR2 ? "plain signals merge" : "real-time signals queue", signals_caught);
  }
  mask(SIG_BLOCK, SIGUSR2);
  raise(SIGUSR2);
  say_whether("blocked, pending", is_pending(SIGUSR2));
  std::signal(SIGUSR2, SIG_IGN);
  say_whether("pending after SIG_IGN", is_pending(SIGUSR2));
  mask(SIG_UNBLOCK, SIGUSR2);
}

void masks_during_waits() {
  count_signals(SIGUSR2);
  mask(SIG_BLOCK, SIGUSR2);
  const sigset_t other = only(SIGHUP);
  raise(SIGUSR2);
  say("ppoll unblocks", ppoll(nullptr, 0, nullptr, &other));
  raise(SIGUSR2);
  say("pselect unblocks", pselect(0, nullptr, nullptr, nullptr, nullptr, &other));
  raise(SIGUSR2);
  say("sigsuspend", sigsuspend(&other));
  say("handlers that ran", signals_caught.exchange(0));
  raise(SIGUSR2);
  pollfd ready{pipe_ends().far, POLLOUT, 0};
  say("ppoll, ready with a signal pending", ppoll(&ready, 1, nullptr, &other));
  say("ppoll, ready, handlers that ran", signals_caught);
  mask(SIG_UNBLOCK, SIGUSR2);
}

void awaited_signals() {
  mask(SIG_BLOCK, SIGUSR2);
  const sigset_t set = only(SIGUSR2);
  const timespec brief{0, kMillisecond_ns};
  say("sigtimedwait, time-out", sigtimedwait(&set, nullptr, &brief));
  int got = 0;
  std::thread waiter([&] { sigwait(&set, &got); });
  nap();
  kill(getpid(), SIGUSR2);
  waiter.join();
  say("sigwait in a thread", got);
  sigqueue(getpid(), SIGUSR2, {42});
  say("sigqueue, value", await_signal(SIGUSR2).si_int);
  const int reader = signalfd(-1, &set, SFD_NONBLOCK);
  say("signalfd, empty", take(reader, sizeof(signalfd_siginfo)));
  raise(SIGUSR2);
  kill(getpid(), SIGUSR2);
  say("signalfd, events", events_of(reader));
  signalfd_siginfo told[3]{};
  say("signalfd, read of two", read(reader, told, sizeof told));
  say("signalfd, signal", told[0].ssi_signo);
  mask(SIG_UNBLOCK, SIGUSR2);
}

void signal_for_willing_thread() {
  static std::atomic<int> taker;
  handle(SIGUSR2, 0, [](int, siginfo_t*, void*) { taker = gettid(); });
  std::thread willing([] { eventually([] { return taker != 0; }); });
  mask(SIG_BLOCK, SIGUSR2);
  kill(getpid(), SIGUSR2);
  willing.join();
  mask(SIG_UNBLOCK, SIGUSR2);
  say_whether("a thread that does not block it gets the signal", taker != gettid());
}

void handler_on_other_stack() {
  static char room[1 << 17];
  static stack_t seen;
  const stack_t stack{room, 0, sizeof room};
  must(sigaltstack(&stack, nullptr));
  handle(SIGUSR2, static_cast<int>(SA_ONSTACK | SA_RESETHAND),
         [](int, siginfo_t*, void*) { sigaltstack(nullptr, &seen); });
  raise(SIGUSR2);
  say_whether("sigaltstack tells SS_ONSTACK", seen.ss_flags == SS_ONSTACK);
  say_whether("SA_RESETHAND", std::signal(SIGUSR2, SIG_IGN) == SIG_DFL);
}

}  // namespace

void tell_signals() {
  interrupted_calls();
  restarted_calls();
  calls_never_restarted();
  broken_pipes();
  blocked_signals();
  masks_during_waits();
  awaited_signals();
  signal_for_willing_thread();
  handler_on_other_stack();
}

}  // namespace facts
