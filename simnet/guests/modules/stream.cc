#include "simnet/guests/modules/stream.h"

#include <netinet/in.h>
#include <netinet/tcp.h>

#include <cerrno>
#include <cstring>
#include <utility>

#include "simnet/guests/modules/buffers.h"
#include "simnet/host.h"

namespace guests {
namespace {

namespace asio = boost::asio;
using simnet::error_code;

bool waits(bool non_blocking, int flags) { return !non_blocking && (flags & MSG_DONTWAIT) == 0; }

}  // namespace

Stream::Stream(simnet::HostContext& context)
    : Socket(SOCK_STREAM), socket_(simnet::Executor(context)) {
  socket_.open();
}

Stream::Stream(simnet::stream_socket accepted)
    : Socket(SOCK_STREAM), state_(State::connected), socket_(std::move(accepted)) {}

template <class Then>
auto Stream::tells(Then then) {
  return [weak = weak_from_this(), this, then = std::move(then)](const error_code& error) {
    if (const auto self = weak.lock()) {
      then(error);
      tell();
    }
  };
}

short Stream::ready() {
  switch (state_) {
    case State::idle:
    case State::connecting:
      return 0;
    case State::failed:
      return POLLIN | POLLOUT | POLLERR | POLLHUP;
    case State::listening:
      if (error_code error; accepted_.empty()) {
        simnet::stream_socket next = acceptor_->accept(error);
        if (!error) {
          accepted_.push_back(std::move(next));
        }
      }
      return accepted_.empty() ? 0 : POLLIN;
    case State::connected:
      return static_cast<short>((full_ ? 0 : POLLOUT) | (socket_.peer_closed() ? POLLIN | POLLRDHUP
                                                         : socket_.available() > 0 ? POLLIN
                                                                                   : 0));
  }
  return 0;
}

void Stream::watch(short events) {
  if (state_ == State::listening && !std::exchange(hears_, true)) {
    acceptor_->async_wait(asio::socket_base::wait_read,
                          tells([this](const error_code&) { hears_ = false; }));
  }
  if (state_ != State::connected) {
    return;
  }
  if ((events & (POLLIN | POLLRDHUP)) != 0 && (ready() & POLLIN) == 0 &&
      !std::exchange(hears_, true)) {
    socket_.async_wait(asio::socket_base::wait_read,
                       tells([this](const error_code&) { hears_ = false; }));
  }
  if ((events & POLLOUT) != 0 && full_ && !std::exchange(clears_, true)) {
    socket_.async_wait(asio::socket_base::wait_write,
                       tells([this](const error_code&) { clears_ = full_ = false; }));
  }
}

// Returns less than was asked for only when there is no more. Programs rely on it: after a short
// read they wait for the next event (epoll(7), question 9).
ssize_t Stream::read(std::span<const iovec> into, int flags) {
  if ((flags & (MSG_PEEK | MSG_OOB)) != 0) {
    return -EOPNOTSUPP;
  }
  const std::size_t room = asio::buffer_size(mutable_buffers(into));
  std::size_t done = 0;
  error_code error;
  do {
    const std::size_t bytes = socket_.read_some(mutable_buffers(into, done), error);
    done += bytes;
    if (error == asio::error::would_block && done == 0 && waits(non_blocking(), flags)) {
      wait(POLLIN);
      error = {};
    }
  } while (!error && done < room && (done == 0 || socket_.available() > 0));
  if (socket_.available() == 0) {
    used_up(POLLIN);
  }
  if (done > 0 || !error || error == asio::error::eof) {
    return static_cast<ssize_t>(done);
  }
  return error == asio::error::would_block ? -EAGAIN : -error.value();
}

// A call that may wait returns when everything is on its way.
ssize_t Stream::write(std::span<const iovec> from, int flags) {
  const std::size_t all = asio::buffer_size(const_buffers(from));
  std::size_t done = 0;
  do {
    error_code error;
    const std::size_t bytes = socket_.write_some(const_buffers(from, done), error);
    done += bytes;
    if (error == asio::error::would_block) {
      full_ = true;
      used_up(POLLOUT);
      if (!waits(non_blocking(), flags)) {
        return done > 0 ? static_cast<ssize_t>(done) : -EAGAIN;
      }
      wait(POLLOUT);
    } else if (error) {
      return done > 0 ? static_cast<ssize_t>(done) : -error.value();
    }
  } while (done < all);
  return static_cast<ssize_t>(done);
}

int Stream::bind(const Address& local) {
  error_code error;
  socket_.bind(local.endpoint<asio::ip::tcp::endpoint>(), error);
  return -error.value();
}

int Stream::connect(const Address& to) {
  if (state_ != State::idle) {
    return state_ == State::connecting ? -EALREADY : -EISCONN;
  }
  auto target = to.endpoint<asio::ip::tcp::endpoint>();
  if (target.address().is_unspecified()) {
    target.address(asio::ip::address_v4::loopback());
  }
  state_ = State::connecting;
  socket_.async_connect(target, tells([this](const error_code& error) {
                          state_ = error ? State::failed : State::connected;
                          error_ = error.value();
                        }));
  if (non_blocking()) {
    return -EINPROGRESS;
  }
  wait(POLLOUT);
  return -take_error();
}

int Stream::take_error() {
  if (state_ == State::failed) {
    state_ = State::idle;
  }
  return std::exchange(error_, 0);
}

int Stream::listen(int backlog) {
  error_code error;
  const auto local = socket_.local_endpoint(error);
  const bool bound = local.port() != 0;
  if (state_ != State::idle) {
    return state_ == State::listening ? 0 : -EINVAL;
  }
  socket_.close();
  acceptor_.emplace(socket_.get_executor());
  acceptor_->open();
  if (bound) {
    acceptor_->bind(local, error);
  }
  if (!error) {
    acceptor_->listen(backlog, error);
  }
  if (!error) {
    state_ = State::listening;
  }
  return -error.value();
}

std::shared_ptr<Socket> Stream::accept(Address& peer, int& error) {
  error = state_ == State::listening ? 0 : -EINVAL;
  while (error == 0 && ready() == 0) {
    if (non_blocking()) {
      used_up(POLLIN);
      error = -EAGAIN;
    } else {
      wait(POLLIN);
    }
  }
  if (error != 0) {
    return nullptr;
  }
  auto accepted = std::make_shared<Stream>(std::move(accepted_.front()));
  accepted_.pop_front();
  accepted->remote(peer);
  return accepted;
}

int Stream::shutdown(int how) {
  error_code error;
  socket_.shutdown(static_cast<asio::socket_base::shutdown_type>(how), error);
  return -error.value();
}

int Stream::local(Address& address) {
  error_code error;
  address.set(acceptor_ ? acceptor_->local_endpoint(error) : socket_.local_endpoint(error));
  return -error.value();
}

int Stream::remote(Address& address) {
  error_code error;
  const auto endpoint = socket_.remote_endpoint(error);
  address.set(endpoint);
  return -error.value();
}

int Stream::set_option(int level, int name, const void* value, std::size_t size) {
  error_code ignored;
  if (level == SOL_SOCKET && name == SO_LINGER && size == sizeof(linger)) {
    linger how{};
    std::memcpy(&how, value, size);
    socket_.set_option(asio::socket_base::linger(how.l_onoff != 0, how.l_linger), ignored);
  }
  if (level == SOL_SOCKET && name == SO_SNDBUF && size == sizeof(int)) {
    int bytes = 0;
    std::memcpy(&bytes, value, size);
    socket_.set_option(asio::socket_base::send_buffer_size(bytes), ignored);
  }
  return Socket::set_option(level, name, value, size);
}

}  // namespace guests
