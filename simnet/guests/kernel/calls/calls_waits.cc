// System calls that wait for many descriptors.
#include "simnet/guests/kernel/calls/calls.h"
#include "simnet/guests/kernel/files/poller.h"
#include "simnet/guests/times.h"

namespace guests::kernel {
namespace {

Time deadline(const Thread& thread, int timeout_ms) {
  return timeout_ms < 0 ? kNever
                        : thread.process.machine.after(std::chrono::milliseconds(timeout_ms));
}

template <class Length>
Time deadline(const Thread& thread, const Length* timeout) {
  return timeout == nullptr ? kNever : thread.process.machine.after(length_of(*timeout));
}

Duration left_until(const Thread& thread, Time until) {
  return std::max(until - thread.process.machine.present(), {});
}

// `unasked`: the events that count for every descriptor.
long poll_until(Thread& thread, std::span<pollfd> asked, Time until,
                Events unasked = POLLERR | POLLHUP) {
  Descriptors& descriptors = thread.process.descriptors;
  std::list<std::pair<std::shared_ptr<OpenFile>, Watch>> watches;  // which keep their files open
  for (const pollfd& each : asked) {
    if (descriptors.has(each.fd)) {
      const auto& file = descriptors.at(each.fd).file;
      watches.emplace_back(std::piecewise_construct, std::tie(file),
                           std::forward_as_tuple(*file, thread.waker(kAnyEvent)));
    }
  }
  return thread.retry(until, 0, -EINTR, [&] {
    long count = 0;
    for (pollfd& each : asked) {
      const Events wanted = static_cast<Events>(each.events) | unasked;
      each.revents =
          static_cast<short>(each.fd < 0 ? 0
                             : !descriptors.has(each.fd)
                                 ? POLLNVAL
                                 : spelled_out(descriptors.at(each.fd).file->ready()) & wanted);
      count += each.revents != 0 ? 1 : 0;
    }
    return count == 0 ? -EAGAIN : count;
  });
}

long poll_array(Thread& thread, Array<pollfd> at, unsigned count, Time until) {
  Memory& memory = *thread.process.memory;
  require(std::cmp_less_equal(count, thread.process.descriptors.limit), EINVAL);
  std::vector<pollfd> asked = memory.read_array<pollfd>(at.at, count);
  const long result = poll_until(thread, asked, until);
  memory.write_array(at.at, std::span(asked));
  return result;
}

using Set = Pointer<fd_set>;

long select_until(Thread& thread, int end, const std::array<Set, 3>& sets, Time until) {
  constexpr std::array<short, 3> kMeanings{POLLIN | POLLHUP | POLLERR, POLLOUT | POLLERR, POLLPRI};
  Memory& memory = *thread.process.memory;
  require(end >= 0, EINVAL);
  end = std::min(end, std::max(thread.process.descriptors.end(), 64));
  std::array<std::string, 3> bits;
  std::vector<pollfd> asked;
  std::vector<char*> places;
  for (std::size_t set = 0; set < sets.size(); ++set) {
    bits[set] =
        memory.read(sets[set].at, sets[set].at == 0 ? 0 : static_cast<std::size_t>(end + 7) / 8);
    for (int number = 0; !bits[set].empty() && number < end; ++number) {
      char& place = bits[set][static_cast<std::size_t>(number / 8)];
      if ((place >> number % 8 & 1) != 0) {
        require(thread.process.descriptors.has(number), EBADF);
        asked.push_back({number, kMeanings[set], 0});
        places.push_back(&place);
      }
    }
  }
  const long count = poll_until(thread, asked, until, 0);
  for (std::size_t i = 0; count >= 0 && i < asked.size(); ++i) {
    *places[i] &= static_cast<char>(asked[i].revents != 0 ? ~0 : ~(1 << asked[i].fd % 8));
  }
  for (std::size_t set = 0; set < sets.size(); ++set) {
    memory.write(sets[set].at, bits[set]);
  }
  return count;
}

template <class Timeout>
long collect(Thread& thread, int number, Address events, int most, Timeout timeout,
             const SignalSet* blocked) {
  require(most > 0, EINVAL);
  const auto poller = thread.process.descriptors.as<Poller>(number, EINVAL);
  thread.process.memory->require_writable(events,
                                          static_cast<std::size_t>(most) * sizeof(epoll_event));
  const Watch watch(*poller, thread.waker(POLLIN));
  thread.signals.block_meanwhile(blocked);
  return thread.retry_unless_stopped(deadline(thread, timeout), 0, [&] {
    const std::vector<epoll_event> ready = poller->collect(static_cast<std::size_t>(most));
    thread.process.memory->write_array(events, std::span(ready));
    return ready.empty() ? -EAGAIN : std::ssize(ready);
  });
}

}  // namespace

void add_waits(Calls& calls) {
  calls.add(SYS_poll, [](Thread& thread, Array<pollfd> asked, unsigned count, int timeout_ms) {
    return poll_array(thread, asked, count, deadline(thread, timeout_ms));
  });
  calls.add(SYS_ppoll, [](Thread& thread, Array<pollfd> asked, unsigned count,
                          const timespec* timeout, const SignalSet* blocked) {
    thread.signals.block_meanwhile(blocked);
    return poll_array(thread, asked, count, deadline(thread, timeout));
  });
  calls.add(SYS_select, [](Thread& thread, int end, Set in, Set out, Set odd, timeval* timeout) {
    const Time until = deadline(thread, timeout);
    const long count = select_until(thread, end, {in, out, odd}, until);
    tell(timeout, timeval_of(left_until(thread, until)));
    return count;
  });
  calls.add(SYS_pselect6, [](Thread& thread, int end, Set in, Set out, Set odd, timespec* timeout,
                             const Address* blocked) {
    if (blocked != nullptr && *blocked != 0) {
      const auto set = thread.process.memory->read<SignalSet>(*blocked);
      thread.signals.block_meanwhile(&set);
    }
    const Time until = deadline(thread, timeout);
    const long count = select_until(thread, end, {in, out, odd}, until);
    tell(timeout, timespec_of(left_until(thread, until)));
    return count;
  });
  calls.add(SYS_epoll_create, [](Process& process, int size) {
    require(size > 0, EINVAL);
    return process.descriptors.add(std::make_shared<Poller>(), 0);
  });
  calls.add(SYS_epoll_create1, [](Process& process, int flags) {
    require((flags & ~EPOLL_CLOEXEC) == 0, EINVAL);
    return process.descriptors.add(std::make_shared<Poller>(), flags);
  });
  calls.add(SYS_epoll_ctl,
            [](Process& process, int poller, int operation, int number, const epoll_event* event) {
              process.descriptors.as<Poller>(poller, EINVAL)
                  ->control(operation, number, *process.descriptors.at(number).file, event);
            });
  calls.add(SYS_epoll_wait,
            [](Thread& thread, int number, Address events, int most, int timeout_ms) {
              return collect(thread, number, events, most, timeout_ms, nullptr);
            });
  calls.add(SYS_epoll_pwait, &collect<int>);
  calls.add(SYS_epoll_pwait2, &collect<const timespec*>);
}

}  // namespace guests::kernel
