#include "simnet/guests/modules/descriptor.h"

#include <cerrno>

#include "simnet/guests/modules/process.h"

namespace guests {

ssize_t Descriptor::read(std::span<const iovec>, int) { return -EINVAL; }
ssize_t Descriptor::write(std::span<const iovec>, int) { return -EINVAL; }

void Descriptor::tell() {
  const std::vector<Observer*> now = observers_;  // they may leave meanwhile
  for (Observer* observer : now) {
    observer->changed();
  }
}

bool Descriptor::wait(short events, simnet::Time until) {
  const auto wanted = static_cast<short>(events | POLLERR | POLLHUP);
  const std::shared_ptr<Descriptor> keep = shared_from_this();
  Waiter waiter;
  observe(waiter);
  bool in_time = true;
  while ((ready() & wanted) == 0 && in_time) {
    watch(events);
    Process::current()->count_call("poll");
    in_time = Thread::current()->wait(until);
  }
  leave(waiter);
  return in_time;
}

Waiter::Waiter() : thread_(*Thread::current()) {}
void Waiter::changed() { thread_.wake(); }

}  // namespace guests
