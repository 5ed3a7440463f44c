#include "simnet/guests/modules/channels.h"

#include <cerrno>
#include <cstring>

#include "simnet/guests/modules/buffers.h"
#include "simnet/guests/times.h"
#include "simnet/host.h"

namespace guests {
namespace {

constexpr std::size_t kPipe_bytes = 65'536;

// Copies a number to the first buffer. Returns its size, as eventfd(2) and timerfd(2) do.
ssize_t give(std::span<const iovec> into, std::uint64_t number) {
  if (into.empty() || into.front().iov_len < sizeof number) {
    return -EINVAL;
  }
  std::memcpy(into.front().iov_base, &number, sizeof number);
  return sizeof number;
}

}  // namespace

PipeEnd::PipeEnd(std::shared_ptr<Channel> in, std::shared_ptr<Channel> out)
    : Socket(SOCK_STREAM), in_(std::move(in)), out_(std::move(out)) {}

PipeEnd::~PipeEnd() { shutdown(SHUT_RDWR); }

void PipeEnd::join(const std::shared_ptr<PipeEnd>& a, const std::shared_ptr<PipeEnd>& b) {
  a->other_ = b;
  b->other_ = a;
}

void PipeEnd::tell_other() {
  if (const auto other = other_.lock()) {
    other->tell();
  }
}

short PipeEnd::ready() {
  const bool in = in_ && (!in_->bytes.empty() || in_->closed);
  const bool out = out_ && (out_->bytes.size() < kPipe_bytes || out_->closed);
  return static_cast<short>((in ? POLLIN : 0) | (out ? POLLOUT : 0));
}

ssize_t PipeEnd::read(std::span<const iovec> into, int flags) {
  if (!in_) {
    return -EBADF;
  }
  while (in_->bytes.empty() && !in_->closed) {
    if (non_blocking() || (flags & MSG_DONTWAIT) != 0) {
      return -EAGAIN;
    }
    wait(POLLIN);
  }
  const std::size_t bytes =
      boost::asio::buffer_copy(mutable_buffers(into), boost::asio::buffer(in_->bytes));
  in_->bytes.erase(0, bytes);
  tell_other();
  return static_cast<ssize_t>(bytes);
}

ssize_t PipeEnd::write(std::span<const iovec> from, int flags) {
  if (!out_) {
    return -EBADF;
  }
  while (!out_->closed && out_->bytes.size() >= kPipe_bytes) {
    if (non_blocking() || (flags & MSG_DONTWAIT) != 0) {
      return -EAGAIN;
    }
    wait(POLLOUT);
  }
  if (out_->closed) {
    return -EPIPE;
  }
  std::size_t bytes = 0;
  for (const iovec& part : from) {
    out_->bytes.append(static_cast<const char*>(part.iov_base), part.iov_len);
    bytes += part.iov_len;
  }
  tell_other();
  return static_cast<ssize_t>(bytes);
}

int PipeEnd::shutdown(int how) {
  if (in_ && how != SHUT_WR) {
    in_->closed = true;
  }
  if (out_ && how != SHUT_RD) {
    out_->closed = true;
  }
  tell_other();
  return 0;
}

int PipeEnd::local(Address& address) {
  address.bytes.ss_family = AF_UNIX;
  address.size = sizeof(sa_family_t);
  return 0;
}

ssize_t Counter::read(std::span<const iovec> into, int) {
  while (count_ == 0) {
    if (non_blocking()) {
      return -EAGAIN;
    }
    wait(POLLIN);
  }
  return give(into, std::exchange(count_, 0));
}

ssize_t Counter::write(std::span<const iovec> from, int) {
  std::uint64_t more = 0;
  if (from.empty() || from.front().iov_len < sizeof more) {
    return -EINVAL;
  }
  std::memcpy(&more, from.front().iov_base, sizeof more);
  count_ += more;
  tell();
  return sizeof more;
}

void Alarm::set(bool absolute, const itimerspec& when) {
  expired_ = 0;
  ++settings_;
  interval_ = duration_of(when.it_interval);
  const simnet::Duration value = duration_of(when.it_value);
  timer_.cancel();
  if (value == simnet::Duration()) {
    return;
  }
  if (absolute) {
    timer_.expires_at(simnet::steady_clock::time_point(value));
  } else {
    timer_.expires_after(value);
  }
  wait_for_it();
}

void Alarm::wait_for_it() {
  timer_.async_wait(
      [weak = weak_from_this(), this, setting = settings_](const simnet::error_code& error) {
        const auto self = weak.lock();
        if (!self || error || setting != settings_) {
          return;
        }
        ++expired_;
        if (interval_ > simnet::Duration()) {
          timer_.expires_at(timer_.expiry() + interval_);
          wait_for_it();
        }
        tell();
      });
}

ssize_t Alarm::read(std::span<const iovec> into, int) {
  while (expired_ == 0) {
    if (non_blocking()) {
      return -EAGAIN;
    }
    wait(POLLIN);
  }
  return give(into, std::exchange(expired_, 0));
}

}  // namespace guests
