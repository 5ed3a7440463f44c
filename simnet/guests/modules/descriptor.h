// What a file descriptor of a guest refers to.
#pragma once

#include <fcntl.h>
#include <poll.h>
#include <sys/uio.h>

#include <cstddef>
#include <memory>
#include <span>
#include <vector>

#include "simnet/time.h"

namespace guests {

// Is told when a descriptor may have become ready.
class Observer {
 public:
  virtual void changed() = 0;

 protected:
  ~Observer() = default;
};

// Functions that return ssize_t or int return -errno when they fail.
class Descriptor : public std::enable_shared_from_this<Descriptor> {
 public:
  Descriptor() = default;
  Descriptor(const Descriptor&) = delete;
  Descriptor& operator=(const Descriptor&) = delete;
  virtual ~Descriptor() = default;

  // As fcntl(F_GETFL) has them, without O_NONBLOCK.
  virtual int flags() const { return O_RDWR; }
  // What poll(2) says now: POLLIN, POLLOUT, POLLERR, POLLHUP, POLLRDHUP.
  virtual short ready() = 0;
  // Sees to it that the observers are told once one of these events, which is not ready now, is.
  virtual void watch(short /*events*/) {}

  virtual ssize_t read(std::span<const iovec> into, int flags);
  virtual ssize_t write(std::span<const iovec> from, int flags);
  // How many bytes can be read without waiting.
  virtual std::size_t available() { return 0; }

  bool non_blocking() const { return non_blocking_; }
  void set_non_blocking(bool on) { non_blocking_ = on; }

  void observe(Observer& observer) { observers_.push_back(&observer); }
  void leave(Observer& observer) { std::erase(observers_, &observer); }
  // The calling thread of a guest waits until one of the events is ready, or something is wrong.
  // False: `until` has come first.
  bool wait(short events, simnet::Time until = simnet::Time::max());

 protected:
  void tell();
  // Call this after something was used up: who waits for changes only (EPOLLET) must hear of more.
  void used_up(short events) {
    if (!observers_.empty()) {
      watch(events);
    }
  }

 private:
  bool non_blocking_ = false;
  std::vector<Observer*> observers_;
};

// Lets a waiting thread look again.
class Waiter final : public Observer {
 public:
  Waiter();  // of the calling thread
  void changed() override;

 private:
  class Thread& thread_;
};

}  // namespace guests
