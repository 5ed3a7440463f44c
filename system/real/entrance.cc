#include "system/real/entrance.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace real {
namespace {

namespace asio = env::asio;
using asio::ip::tcp;

constexpr std::chrono::milliseconds kPause{20};
constexpr std::chrono::seconds kHandshake{10};

}  // namespace

// Somebody who has connected and must still show who he is.
struct Entrance::Guest {
  Guest(Socket open, asio::ssl::context& tls)
      : socket(std::move(open), tls), limit(socket.get_executor()) {}

  TlsSocket socket;
  asio::steady_timer limit;
};

Entrance::Entrance(asio::any_io_executor executor, EntranceOptions options,
                   std::function<bool()> has_room, Deliver deliver)
    : options_(std::move(options)),
      has_room_(std::move(has_room)),
      deliver_(std::move(deliver)),
      acceptor_(executor),
      room_(executor) {}

env::error_code Entrance::open() {
  env::error_code error;
  if (options_.socket >= 0) {
    acceptor_.assign(options_.address.protocol(), options_.socket, error);
  } else {
    acceptor_.open(options_.address.protocol(), error);
    acceptor_.set_option(tcp::acceptor::reuse_address(true), error);
    acceptor_.bind(options_.address, error);
    if (!error) {
      acceptor_.listen(asio::socket_base::max_listen_connections, error);
    }
  }
  if (!error) {
    open_ = true;
    take_next();
  }
  return error;
}

void Entrance::close() {
  open_ = false;
  env::error_code ignored;
  acceptor_.close(ignored);
  room_.cancel();
}

void Entrance::take_next() {
  acceptor_.async_accept([self = shared_from_this()](env::error_code error, Socket socket) {
    if (!self->open_) {
      return;
    }
    if (error) {  // no file descriptors are left
      self->rest();
      return;
    }
    if (std::shared_ptr<void> visit = self->admit(socket); visit != nullptr) {
      env::error_code ignored;
      socket.set_option(tcp::no_delay(true), ignored);
      self->greet(std::move(socket), std::move(visit));
    }
    if (self->has_room_()) {
      self->take_next();
    } else {
      self->rest();
    }
  });
}

void Entrance::rest() {
  room_.expires_after(kPause);
  room_.async_wait([self = shared_from_this()](env::error_code error) {
    if (error || !self->open_) {
      return;
    }
    if (self->has_room_()) {
      self->take_next();
    } else {
      self->rest();
    }
  });
}

std::shared_ptr<void> Entrance::admit(const Socket& socket) {
  env::error_code error;
  asio::ip::address from = socket.remote_endpoint(error).address();
  if (from.is_v6() && from.to_v6().is_v4_mapped()) {
    from = asio::ip::make_address_v4(asio::ip::v4_mapped, from.to_v6());
  }
  const bool has_many_users = from.is_loopback() || std::ranges::count(options_.proxies, from) != 0;
  const std::size_t here = guests_.contains(from) ? guests_.at(from) : 0;
  if (error || all_guests_ >= options_.guests_max ||
      (!has_many_users && here >= options_.guests_each)) {
    return nullptr;
  }
  ++guests_[from];
  ++all_guests_;
  return {this, [self = shared_from_this(), from](void*) {
            --self->all_guests_;
            if (--self->guests_[from] == 0) {
              self->guests_.erase(from);
            }
          }};
}

void Entrance::greet(Socket socket, std::shared_ptr<void> visit) {
  if (options_.tls == nullptr) {
    deliver_(make_stream(real::Socket(std::move(socket)), std::move(visit)), 0);
    return;
  }
  const auto guest = std::make_shared<Guest>(std::move(socket), *options_.tls);
  guest->limit.expires_after(kHandshake);
  guest->limit.async_wait([guest](env::error_code error) {
    if (!error) {
      env::error_code ignored;
      guest->socket.lowest_layer().close(ignored);
    }
  });
  guest->socket.async_handshake(
      asio::ssl::stream_base::server,
      [self = shared_from_this(), guest, visit = std::move(visit)](env::error_code error) {
        guest->limit.cancel();
        if (!error && self->open_) {
          const std::uint16_t port = chosen_port(guest->socket);
          self->deliver_(make_stream(std::move(guest->socket), visit), port);
        }
      });
}

}  // namespace real
