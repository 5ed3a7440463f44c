#include "system/replica/peer.h"

#include <algorithm>
#include <boost/asio/post.hpp>
#include <string_view>
#include <utility>
#include <vector>

#include "system/probe/probe.h"
#include "system/replica/codec.h"
#include "system/replica/tracepoints.h"
#include "system/rpc/frame.h"

namespace replica {
namespace {

using Link = LinkStep::Kind;

constexpr env::Duration kWriteTimeout = std::chrono::seconds(10);
constexpr env::Duration kFirstPause = std::chrono::milliseconds(50);
constexpr env::Duration kLongestPause = std::chrono::seconds(1);

// A random time from half of `pause` to all of it, so that members do not reconnect in step.
env::Duration jittered(env::Env& env, env::Duration pause) {
  const auto half = static_cast<std::uint64_t>(pause.count() / 2);
  return pause / 2 +
         env::Duration(static_cast<std::int64_t>(env.random("replica.reconnect") % half));
}

}  // namespace

Peer::Peer(env::Env& env, env::Endpoint endpoint)
    : env_(env), endpoint_(std::move(endpoint)), lost_(env) {}

void Peer::send(raft::Message message) {
  probe::tracepoint(LinkStep{endpoint_.host, Link::offered, &message});
  if (queued_bytes_ >= kQueueLimit_bytes) {
    probe::hit<"replica.peer_queue_full">();
    return;
  }
  queued_bytes_ += size_of(message);
  queue_.push_back(std::move(message));
  write_soon();
}

void Peer::drop_all() {
  probe::hit_if<"replica.messages_dropped">(!queue_.empty());
  queue_.clear();
  queued_bytes_ = 0;
}

std::string Peer::next_frame() {
  std::vector<raft::Message> messages;
  std::size_t size = 0;
  while (!queue_.empty() && (messages.empty() || size + size_of(queue_.front()) <= kFrame_bytes)) {
    size += size_of(queue_.front());
    messages.push_back(std::move(queue_.front()));
    queue_.pop_front();
  }
  queued_bytes_ -= size;
  probe::tracepoint(LinkStep{endpoint_.host, Link::writes, nullptr, messages.size()});
  return encode_frame(FrameKind::messages, encode_messages(messages));
}

env::awaitable<bool> Peer::connect() {
  probe::tracepoint(LinkStep{endpoint_.host, Link::connects});
  env::Result<env::Stream> stream = co_await env_.connect(endpoint_, kConnectTimeout);
  probe::tracepoint(LinkStep{endpoint_.host, stream ? Link::connected : Link::unreachable});
  if (stream) {
    stream_ = std::move(*stream);
  }
  co_return stream.has_value();
}

env::awaitable<void> Peer::run() {
  env::Duration pause = kFirstPause;
  for (;;) {
    if (co_await connect()) {
      pause = kFirstPause;
      co_await keep_alive();
      continue;
    }
    drop_all();
    co_await env::sleep_for(env_, jittered(env_, pause));
    pause = std::min(2 * pause, kLongestPause);
  }
}

// Returns when the connection is lost.
env::awaitable<void> Peer::keep_alive() {
  written_at_ = env_.now();
  if (!queue_.empty()) {
    write_soon();
  }
  while (stream_.is_open()) {
    const env::Instant quiet_since = writing_ ? env_.now() : written_at_;
    co_await lost_.wait_until(quiet_since + kKeepAlive);
    if (stream_.is_open() && !writing_ && env_.now() >= written_at_ + kKeepAlive) {
      write_frame();  // an empty one
    }
  }
}

void Peer::write_soon() {
  if (!writing_ && stream_.is_open()) {
    writing_ = true;
    env::asio::post(env_.executor(), [this] { write_frame(); });
  }
}

void Peer::write_frame() {
  writing_ = true;
  frame_ = rpc::frame_of(next_frame());
  written_bytes_ = 0;
  stream_.expires_at(env_.now() + kWriteTimeout);
  write_rest();
}

void Peer::write_rest() {
  const std::string_view rest = std::string_view(frame_).substr(written_bytes_, kFrame_bytes);
  stream_.async_write_some(
      env::asio::buffer(rest),
      [this](env::error_code error, std::size_t count) { wrote(error, count); });
}

void Peer::wrote(env::error_code error, std::size_t count) {
  written_bytes_ += count;
  if (!error && written_bytes_ < frame_.size()) {
    write_rest();
    return;
  }
  probe::tracepoint(LinkStep{endpoint_.host, error ? Link::broken : Link::written});
  writing_ = false;
  if (error) {
    probe::hit<"replica.peer_connection_lost">();
    stream_.close();
    drop_all();
    lost_.notify_all();
    return;
  }
  // The stream's deadline stays set: an unused connection ends with it and is opened again.
  written_at_ = env_.now();
  if (!queue_.empty()) {
    write_frame();
  }
}

}  // namespace replica
