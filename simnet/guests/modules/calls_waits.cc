// Waiting for several descriptors.
#include <poll.h>
#include <sys/epoll.h>
#include <sys/select.h>
#include <sys/timerfd.h>

#include <span>

#include "simnet/guests/modules/calls.h"
#include "simnet/guests/modules/channels.h"
#include "simnet/guests/modules/epoll.h"
#include "simnet/guests/modules/real.h"

namespace guests {

void replace_waits() {}

namespace {

simnet::Time until_ms(Process& process, int timeout) {
  return timeout < 0 ? simnet::Time::max() : process.now() + std::chrono::milliseconds(timeout);
}

int wait_on(Process& process, int number, epoll_event* events, int most, int timeout) {
  const auto epoll = kind_of<Epoll>(number);
  if (!epoll) {
    return told(-EBADF);
  }
  process.count_call("epoll_wait");
  int count = epoll->collect(events, most);
  if (count == 0 && timeout != 0) {
    epoll->wait(POLLIN, until_ms(process, timeout));
    count = epoll->collect(events, most);
  }
  return count;
}

int count_ready(std::span<pollfd> set) {
  int count = 0;
  for (pollfd& each : set) {
    const auto descriptor = descriptor_of(each.fd);
    const int wanted = each.events | POLLERR | POLLHUP;
    each.revents = static_cast<short>(each.fd < 0  ? 0
                                      : descriptor ? descriptor->ready() & wanted
                                                   : POLLNVAL);
    count += each.revents != 0 ? 1 : 0;
  }
  return count;
}

int wait_on(Process& process, std::span<pollfd> set, int timeout) {
  process.count_call("poll");
  int count = count_ready(set);
  if (count > 0 || timeout == 0) {
    return count;
  }
  Waiter waiter;
  std::vector<std::shared_ptr<Descriptor>> descriptors;
  for (const pollfd& each : set) {
    if (auto descriptor = descriptor_of(each.fd)) {
      descriptor->observe(waiter);
      descriptors.push_back(std::move(descriptor));
    }
  }
  const simnet::Time until = until_ms(process, timeout);
  for (bool in_time = true; count == 0 && in_time; count = count_ready(set)) {
    for (const pollfd& each : set) {
      if (const auto descriptor = descriptor_of(each.fd)) {
        descriptor->watch(each.events);
      }
    }
    in_time = Thread::current()->wait(until);
  }
  for (const auto& descriptor : descriptors) {
    descriptor->leave(waiter);
  }
  return count;
}

}  // namespace
}  // namespace guests

using guests::kind_of;
using guests::Process;
using guests::told;

extern "C" {

int epoll_create1(int flags) noexcept {
  Process* process = Process::current();
  return process == nullptr ? REAL(epoll_create1)(flags)
                            : process->add(std::make_shared<guests::Epoll>());
}
int epoll_create(int size) noexcept {
  return Process::current() == nullptr ? REAL(epoll_create)(size) : epoll_create1(0);
}
int epoll_ctl(int epoll, int operation, int number, epoll_event* event) noexcept {
  const auto own = kind_of<guests::Epoll>(epoll);
  if (!own) {
    return REAL(epoll_ctl)(epoll, operation, number, event);
  }
  auto descriptor = guests::descriptor_of(number);
  return told(descriptor ? own->control(operation, number, std::move(descriptor), event) : -EPERM);
}
int epoll_wait(int epoll, epoll_event* events, int most, int timeout) {
  Process* process = Process::current();
  return process == nullptr ? REAL(epoll_wait)(epoll, events, most, timeout)
                            : guests::wait_on(*process, epoll, events, most, timeout);
}
int epoll_pwait(int epoll, epoll_event* events, int most, int timeout, const sigset_t* signals) {
  Process* process = Process::current();
  return process == nullptr ? REAL(epoll_pwait)(epoll, events, most, timeout, signals)
                            : guests::wait_on(*process, epoll, events, most, timeout);
}

int poll(pollfd* set, nfds_t size, int timeout) {
  Process* process = Process::current();
  return process == nullptr ? REAL(poll)(set, size, timeout)
                            : guests::wait_on(*process, {set, size}, timeout);
}
// Descriptors of guests do not fit into its sets. Without any it is a way to sleep, which Asio
// uses.
int select(int size, fd_set* read, fd_set* write, fd_set* other, timeval* timeout) {
  Process* process = Process::current();
  if (process == nullptr) {
    return REAL(select)(size, read, write, other, timeout);
  }
  if (size > 0) {
    guests::refuse(*process, "select()");
  }
  process->wait_at(process, timeout == nullptr
                                ? simnet::Time::max()
                                : process->now() + std::chrono::seconds(timeout->tv_sec) +
                                      std::chrono::microseconds(timeout->tv_usec));
  return 0;
}

int timerfd_create(int clock, int flags) noexcept {
  Process* process = Process::current();
  if (process == nullptr) {
    return REAL(timerfd_create)(clock, flags);
  }
  auto alarm = std::make_shared<guests::Alarm>(process->host().context());
  alarm->set_non_blocking((flags & TFD_NONBLOCK) != 0);
  return process->add(std::move(alarm));
}
int timerfd_settime(int number, int flags, const itimerspec* when, itimerspec* before) noexcept {
  const auto alarm = kind_of<guests::Alarm>(number);
  if (!alarm) {
    return REAL(timerfd_settime)(number, flags, when, before);
  }
  if (before != nullptr) {
    *before = {};
  }
  alarm->set((flags & TFD_TIMER_ABSTIME) != 0, *when);
  return 0;
}

}  // extern "C"
