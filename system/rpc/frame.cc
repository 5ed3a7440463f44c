#include "system/rpc/frame.h"

#include <algorithm>
#include <boost/asio/as_tuple.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/write.hpp>
#include <utility>

#include "system/env/async.h"
#include "system/probe/probe.h"
#include "system/rpc/connect.h"

namespace rpc {
namespace {

namespace asio = env::asio;
constexpr env::Duration kFrameIdleTimeout = std::chrono::minutes(5);
constexpr std::size_t kNumber_bytes = 4;
constexpr std::size_t kRead_bytes = 4096;  // smallest buffer for a read

void append_number(std::string& bytes, std::size_t number) {
  for (std::size_t i = 0; i < kNumber_bytes; ++i) {
    bytes.push_back(static_cast<char>((number >> (8 * i)) & 0xff));
  }
}

std::size_t number_in(std::string_view bytes) {
  std::size_t number = 0;
  for (std::size_t i = 0; i < kNumber_bytes; ++i) {
    number |= static_cast<std::size_t>(static_cast<unsigned char>(bytes[i])) << (8 * i);
  }
  return number;
}

struct FrameServer {
  env::Env& env;
  WaryFrameHandler handler;
  ServerPtr connections;  // held by each connection
};

env::awaitable<env::Result<std::string>> read_request(Server& server, env::Stream& stream,
                                                      FrameReader& reader) {
  const Server::Idle idle(server, stream);
  co_return co_await reader.next(stream);
}

env::awaitable<void> serve_calls(std::shared_ptr<FrameServer> server, env::Stream stream) {
  Server& connections = *server->connections;
  FrameReader reader;
  const std::string caller = stream.peer_name();
  bool open = true;
  while (open) {
    stream.expires_at(server->env.now() + patience(connections, kFrameIdleTimeout));
    env::Result<std::string> request = co_await read_request(connections, stream, reader);
    if (!request || request->size() < kNumber_bytes) {
      break;
    }
    stream.expires_at(std::nullopt);
    const env::Instant deadline =
        server->env.now() + std::chrono::milliseconds(number_in(*request));
    request->erase(0, kNumber_bytes);
    env::awaitable<std::string> answering = server->handler(std::move(*request), deadline, caller);
    const std::string response = co_await std::move(answering);
    stream.expires_at(server->env.now() + kFrameIdleTimeout);
    const env::error_code failure = co_await write_frame(stream, response);
    open = !failure && connections.open();
  }
  if (!connections.open()) {
    co_await linger(server->env, stream);
  }
}

}  // namespace

std::string frame_of(std::string_view payload) {
  std::string bytes;
  bytes.reserve(kNumber_bytes + payload.size());
  append_number(bytes, payload.size());
  bytes += payload;
  return bytes;
}

env::awaitable<env::error_code> write_frame(env::Stream& stream, const std::string& payload) {
  if (payload.size() > kFrameLimit_bytes) {
    co_return asio::error::message_size;
  }
  const std::string bytes = frame_of(payload);
  const auto [error, written] =
      co_await asio::async_write(stream, asio::buffer(bytes), env::use_tuple);
  co_return error;
}

void FrameReader::make_room(std::size_t wanted) {
  if (begin_ == end_) {
    begin_ = end_ = 0;
  }
  if (begin_ + wanted > buffer_.size() || end_ == buffer_.size()) {
    buffer_.erase(0, begin_);
    end_ -= std::exchange(begin_, 0);
    buffer_.resize(std::max({wanted, end_ + 1, kRead_bytes}));
  }
}

env::awaitable<env::Result<std::string>> FrameReader::next(env::Stream& stream) {
  if (waiting() > 0) {
    // Frames that arrived together are returned one at a time, so that other tasks run in between.
    const asio::any_io_executor executor = stream.get_executor();
    co_await asio::post(executor, asio::use_awaitable);
  }
  std::size_t wanted = kNumber_bytes;
  for (;;) {
    if (waiting() >= kNumber_bytes) {
      const std::size_t size = number_in(std::string_view(buffer_).substr(begin_));
      if (size > kFrameLimit_bytes) {
        probe::hit<"rpc.frame_too_large">();
        co_return env::error_code(asio::error::message_size);
      }
      wanted = kNumber_bytes + size;
    }
    if (waiting() >= wanted) {
      std::string payload = buffer_.substr(begin_ + kNumber_bytes, wanted - kNumber_bytes);
      begin_ += wanted;
      co_return payload;
    }
    make_room(wanted);
    const auto [error, count] = co_await stream.async_read_some(
        asio::buffer(buffer_.data() + end_, buffer_.size() - end_), env::use_tuple);
    if (error) {
      co_return error;
    }
    end_ += count;
  }
}

env::awaitable<env::Result<std::string>> FrameClient::request(std::string request,
                                                              env::Duration timeout,
                                                              std::source_location where) {
  const env::Waiting waiting(env_, "an answer from", server_.host, where);
  const env::Instant deadline = env_.now() + timeout;
  sent_ = false;
  if (connection_ && connection_->stream.peer_closed()) {
    probe::hit<"rpc.frame_connection_had_ended">();
    connection_.reset();
  }
  if (!connection_) {
    env::Result<env::Stream> connected = co_await env_.connect(server_, time_to_connect(timeout));
    if (!connected) {
      co_return connected.error();
    }
    connection_.emplace();
    connection_->stream = std::move(*connected);
  }
  connection_->stream.expires_at(deadline);
  std::string payload;
  payload.reserve(kNumber_bytes + request.size());
  append_number(payload, static_cast<std::size_t>(env::ms_left(env_.now(), deadline)));
  payload += request;
  sent_ = true;
  if (const env::error_code error = co_await write_frame(connection_->stream, payload)) {
    probe::hit<"rpc.call_could_not_be_sent">();
    connection_.reset();
    co_return error;
  }
  env::Result<std::string> response = co_await connection_->reader.next(connection_->stream);
  if (response) {
    connection_->stream.expires_at(std::nullopt);
  } else {
    probe::hit<"rpc.call_unanswered">();
    connection_.reset();
  }
  co_return response;
}

ServerPtr serve_frames(env::Env& env, std::uint16_t port, FrameHandler handler) {
  return serve_frames(
      env, port,
      [handler = std::move(handler)](std::string request, env::Instant deadline, std::string) {
        return handler(std::move(request), deadline);
      });
}

ServerPtr serve_frames(env::Env& env, std::uint16_t port, WaryFrameHandler handler) {
  auto connections = std::make_shared<Server>(env);
  const auto server = std::make_shared<FrameServer>(env, std::move(handler), connections);
  Server::listen(connections, port,
                 [server](env::Stream stream) { return serve_calls(server, std::move(stream)); });
  return connections;
}

}  // namespace rpc
