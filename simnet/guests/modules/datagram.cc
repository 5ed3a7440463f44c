#include "simnet/guests/modules/datagram.h"

#include <cerrno>
#include <utility>

#include "simnet/guests/modules/buffers.h"
#include "simnet/host.h"

namespace guests {
namespace {

namespace asio = boost::asio;
using simnet::error_code;
using Endpoint = asio::ip::udp::endpoint;

}  // namespace

Datagram::Datagram(simnet::HostContext& context)
    : Socket(SOCK_DGRAM), socket_(simnet::Executor(context)) {
  socket_.open();
}

short Datagram::ready() {
  return static_cast<short>(POLLOUT | (socket_.available() > 0 ? POLLIN : 0));
}

void Datagram::watch(short events) {
  error_code error;
  const bool bound = socket_.local_endpoint(error).port() != 0;  // else nothing can come
  if ((events & POLLIN) != 0 && bound && socket_.available() == 0 && !std::exchange(hears_, true)) {
    socket_.async_wait(asio::socket_base::wait_read,
                       [weak = weak_from_this(), this](const error_code&) {
                         if (const auto self = weak.lock()) {
                           hears_ = false;
                           tell();
                         }
                       });
  }
}

ssize_t Datagram::receive_from(std::span<const iovec> into, Address& sender, int flags) {
  if ((flags & MSG_PEEK) != 0) {
    return -EOPNOTSUPP;
  }
  for (;;) {
    error_code error;
    Endpoint from;
    const std::size_t bytes = socket_.receive_from(mutable_buffers(into), from, 0, error);
    if (!error) {
      sender.set(from);
      return static_cast<ssize_t>(bytes);
    }
    if (error != asio::error::would_block) {
      return -error.value();
    }
    if (non_blocking() || (flags & MSG_DONTWAIT) != 0) {
      used_up(POLLIN);
      return -EAGAIN;
    }
    wait(POLLIN);
  }
}

ssize_t Datagram::read(std::span<const iovec> into, int flags) {
  Address ignored;
  return receive_from(into, ignored, flags);
}

ssize_t Datagram::send_to(std::span<const iovec> from, const Address& to, int) {
  error_code error;
  const std::size_t bytes = socket_.send_to(const_buffers(from), to.endpoint<Endpoint>(), 0, error);
  used_up(POLLIN);  // it has a port now, and there may be an answer
  return error ? -error.value() : static_cast<ssize_t>(bytes);
}

ssize_t Datagram::write(std::span<const iovec> from, int flags) {
  Address peer;
  const int error = remote(peer);
  return error != 0 ? -EDESTADDRREQ : send_to(from, peer, flags);
}

int Datagram::bind(const Address& local) {
  error_code error;
  socket_.bind(local.endpoint<Endpoint>(), error);
  return -error.value();
}

int Datagram::connect(const Address& to) {
  error_code error;
  socket_.connect(to.endpoint<Endpoint>(), error);
  return -error.value();
}

int Datagram::local(Address& address) {
  error_code error;
  address.set(socket_.local_endpoint(error));
  return -error.value();
}

int Datagram::remote(Address& address) {
  error_code error;
  address.set(socket_.remote_endpoint(error));
  return -error.value();
}

}  // namespace guests
