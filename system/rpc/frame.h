// Internal calls: length-prefixed frames over a stream. A frame is a 4-byte little-endian length
// and that many bytes, at most kFrameLimit_bytes. A call is one frame in each direction, one call
// at a time per connection. The request begins with the milliseconds that the caller waits, also in
// 4 bytes.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "system/env/env.h"
#include "system/rpc/serve.h"

namespace rpc {

inline constexpr std::size_t kFrameLimit_bytes = 4 << 20;
inline constexpr std::size_t kTimeLeft_bytes = 4;  // in front of each request

// The bytes of a frame. REQUIRES: the payload is within the limit.
std::string frame_of(std::string_view payload);
// Errors: those of the stream; message_size for a frame over the limit.
env::awaitable<env::error_code> write_frame(env::Stream& stream, const std::string& payload);

// Reads frames from one stream, and keeps the bytes that arrived after a frame. REQUIRES: nobody
// else reads the stream.
class FrameReader {
 public:
  // Errors: those of the stream; message_size for a frame over the limit.
  env::awaitable<env::Result<std::string>> next(env::Stream& stream);

 private:
  std::size_t waiting() const { return end_ - begin_; }
  // Makes room for `wanted` bytes from begin_ on, and for at least one byte more than has arrived.
  void make_room(std::size_t wanted);

  std::string buffer_;
  std::size_t begin_ = 0;  // of the bytes that arrived and were not returned yet
  std::size_t end_ = 0;
};

// One connection, opened when needed. One call at a time.
class FrameClient {
 public:
  FrameClient(env::Env& env, env::Endpoint server) : env_(env), server_(std::move(server)) {}

  // `timeout` travels with the request. After an error the connection is closed and, if
  // may_have_been_sent(), nobody knows whether the server acted: retry with the same idempotency
  // key.
  env::awaitable<env::Result<std::string>> request(
      std::string request, env::Duration timeout,
      std::source_location where = std::source_location::current());
  bool may_have_been_sent() const { return sent_; }

 private:
  struct Connection {
    env::Stream stream;
    FrameReader reader;
  };

  env::Env& env_;
  const env::Endpoint server_;
  std::optional<Connection> connection_;
  bool sent_ = false;
};

// `deadline`: when the caller gives up. Answers after that reach nobody.
using FrameHandler =
    std::function<env::awaitable<std::string>(std::string request, env::Instant deadline)>;

// Accepts connections and answers their calls until the server is drained. A failed listen ends the
// process (fail_stop).
ServerPtr serve_frames(env::Env& env, std::uint16_t port, FrameHandler handler);

// The same for a handler that needs to know who calls: env::Stream::peer_name().
using WaryFrameHandler = std::function<env::awaitable<std::string>(
    std::string request, env::Instant deadline, std::string caller)>;
ServerPtr serve_frames(env::Env& env, std::uint16_t port, WaryFrameHandler handler);

}  // namespace rpc
