#include "system/rpc/websocket.h"

#include <boost/asio/as_tuple.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/core/role.hpp>
#include <boost/beast/websocket/stream.hpp>
#include <utility>

#include "system/env/async.h"
#include "system/probe/probe.h"
#include "system/rpc/connect.h"

// What Beast needs to end a connection over env::Stream. It finds these functions by
// argument-dependent lookup.
namespace env {

// The stream itself is closed by whoever owns it, because its executor is still needed.
inline void beast_close_socket(Stream& stream) { stream.cancel(); }

template <class Handler>
void async_teardown(boost::beast::role_type, Stream& stream, Handler&& handler) {
  stream.shutdown_send();
  asio::post(stream.get_executor(), [handler = std::forward<Handler>(handler)]() mutable {
    std::move(handler)(error_code());
  });
}

}  // namespace env

namespace rpc {
namespace {

namespace asio = env::asio;
namespace http = boost::beast::http;
namespace websocket = boost::beast::websocket;

constexpr env::Duration kGoodbye = std::chrono::seconds(1);

}  // namespace

struct WebSocket::Connection {
  explicit Connection(env::Stream stream) : socket(std::move(stream)) {
    socket.read_message_max(kMessageLimit_bytes);
    socket.auto_fragment(false);
    socket.text(true);
    socket.control_callback([this](websocket::frame_type, boost::beast::string_view) { lives(); });
  }

  void lives() {
    if (env != nullptr) {
      socket.next_layer().expires_at(env->now() + within);
    }
  }

  websocket::stream<env::Stream, false> socket;
  boost::beast::flat_buffer buffer;
  env::Env* env = nullptr;  // set by expect_life()
  env::Duration within{};
};

WebSocket::WebSocket(std::unique_ptr<Connection> connection) : connection_(std::move(connection)) {}
WebSocket::WebSocket(WebSocket&&) noexcept = default;
WebSocket::~WebSocket() = default;

env::awaitable<env::Result<std::string>> WebSocket::read() {
  Connection& connection = *connection_;
  const auto [error, count] =
      co_await connection.socket.async_read(connection.buffer, env::use_tuple);
  if (error) {
    probe::hit_if<"rpc.websocket_closed_by_peer">(error == websocket::error::closed);
    co_return error;
  }
  connection.lives();
  std::string text(static_cast<const char*>(connection.buffer.data().data()), count);
  connection.buffer.consume(count);
  co_return text;
}

env::awaitable<env::error_code> WebSocket::write(std::string_view text) {
  const auto [error, count] = co_await connection_->socket.async_write(
      asio::buffer(text.data(), text.size()), env::use_tuple);
  co_return error;
}

env::awaitable<env::error_code> WebSocket::ping() {
  const websocket::ping_data nothing;
  const auto [error] = co_await connection_->socket.async_ping(nothing, env::use_tuple);
  co_return error;
}

env::awaitable<void> WebSocket::close(CloseCode code) {
  Connection& connection = *connection_;
  connection.within = kGoodbye;
  connection.lives();
  const websocket::close_reason reason(static_cast<std::uint16_t>(code));
  co_await connection.socket.async_close(reason, env::use_tuple);
}

void WebSocket::expect_life(env::Env& env, env::Duration within) {
  connection_->env = &env;
  connection_->within = within;
  connection_->lives();
}

void WebSocket::cut() { connection_->socket.next_layer().cancel(); }

env::awaitable<env::Result<WebSocket>> accept_websocket(env::Stream stream, HttpRequest request) {
  http::request<http::empty_body> message(http::verb::get, request.target, 11);
  for (const auto& [name, value] : request.headers) {
    message.set(name, value);
  }
  auto connection = std::make_unique<WebSocket::Connection>(std::move(stream));
  const auto [error] = co_await connection->socket.async_accept(message, env::use_tuple);
  if (error) {
    probe::hit<"rpc.upgrade_refused">();
    co_return error;
  }
  co_return WebSocket(std::move(connection));
}

env::awaitable<env::Result<WebSocket>> connect_websocket(env::Env& env, env::Endpoint server,
                                                         std::string target, Headers headers,
                                                         env::Duration timeout) {
  const env::Instant deadline = env.now() + timeout;
  const std::string host = server.host;
  env::Result<env::Stream> stream =
      co_await env.connect(std::move(server), time_to_connect(timeout));
  if (!stream) {
    co_return stream.error();
  }
  stream->expires_at(deadline);
  auto connection = std::make_unique<WebSocket::Connection>(std::move(*stream));
  connection->socket.set_option(
      websocket::stream_base::decorator([&headers](websocket::request_type& request) {
        for (const auto& [name, value] : headers) {
          request.set(name, value);
        }
      }));
  const auto [error] = co_await connection->socket.async_handshake(host, target, env::use_tuple);
  if (error) {
    co_return error;
  }
  connection->socket.next_layer().expires_at(std::nullopt);
  co_return WebSocket(std::move(connection));
}

}  // namespace rpc
