// Descriptors inside one process: pipes, pairs of local sockets, counters (eventfd) and timers
// (timerfd).
#pragma once

#include <sys/timerfd.h>

#include <memory>
#include <string>
#include <utility>

#include "simnet/guests/modules/socket.h"
#include "simnet/timer.h"

namespace guests {

// Bytes that one end writes and the other reads.
struct Channel {
  std::string bytes;
  bool closed = false;  // by one of the ends
};

// One end of a pipe or of a pair of local sockets.
class PipeEnd final : public Socket {
 public:
  // `in`: what it can read; `out`: where it writes. Either may be null.
  PipeEnd(std::shared_ptr<Channel> in, std::shared_ptr<Channel> out);
  ~PipeEnd() override;
  static void join(const std::shared_ptr<PipeEnd>& a, const std::shared_ptr<PipeEnd>& b);

  short ready() override;
  ssize_t read(std::span<const iovec> into, int flags) override;
  ssize_t write(std::span<const iovec> from, int flags) override;
  std::size_t available() override { return in_ ? in_->bytes.size() : 0; }

  int bind(const Address&) override { return -EINVAL; }
  int connect(const Address&) override { return -EISCONN; }
  int shutdown(int how) override;
  int local(Address& address) override;
  int remote(Address& address) override { return local(address); }

 private:
  void tell_other();

  std::shared_ptr<Channel> in_;
  std::shared_ptr<Channel> out_;
  std::weak_ptr<PipeEnd> other_;
};

class Counter final : public Descriptor {
 public:
  explicit Counter(std::uint64_t count) : count_(count) {}
  short ready() override { return count_ > 0 ? POLLIN | POLLOUT : POLLOUT; }
  ssize_t read(std::span<const iovec> into, int flags) override;
  ssize_t write(std::span<const iovec> from, int flags) override;

 private:
  std::uint64_t count_;
};

class Alarm final : public Descriptor {
 public:
  explicit Alarm(simnet::HostContext& context) : timer_(simnet::Executor(context)) {}
  void set(bool absolute, const itimerspec& when);
  short ready() override { return expired_ > 0 ? POLLIN : 0; }
  ssize_t read(std::span<const iovec> into, int flags) override;

 private:
  void wait_for_it();

  simnet::steady_timer timer_;
  simnet::Duration interval_{};
  std::uint64_t expired_ = 0;
  std::uint64_t settings_ = 0;
};

}  // namespace guests
