#include "system/replica/transport.h"

#include <utility>

#include "system/probe/probe.h"
#include "system/replica/codec.h"
#include "system/replica/tracepoints.h"
#include "system/rpc/binary.h"
#include "system/rpc/frame.h"
#include "system/rpc/serve.h"

namespace replica {
namespace {

constexpr env::Duration kIdleTimeout = 3 * Peer::kKeepAlive;
constexpr env::Duration kAnswerTimeout = std::chrono::seconds(10);

}  // namespace

Transport::Transport(env::Env& env, Inbox& inbox, std::uint16_t port,
                     const std::map<raft::NodeId, env::Endpoint>& peers, env::DatabaseFile arriving)
    : env_(env), inbox_(inbox), port_(port), endpoints_(peers), arrival_(std::move(arriving)) {
  for (const auto& [id, endpoint] : endpoints_) {
    peers_.emplace(id, std::make_unique<Peer>(env, endpoint));
  }
}

void Transport::start() {
  rpc::serve_streams(env_, port_, [this](env::Stream stream) { return serve(std::move(stream)); });
  for (const auto& [id, peer] : peers_) {
    peer->start();
  }
}

void Transport::send(std::vector<raft::Message> messages) {
  for (raft::Message& message : messages) {
    const auto peer = peers_.find(message.to);
    if (peer != peers_.end()) {
      peer->second->send(std::move(message));
    }
  }
}

env::awaitable<Sent> Transport::send_snapshot(raft::Message message,
                                              std::shared_ptr<const Checkpoint> checkpoint) {
  const auto endpoint = endpoints_.find(message.to);
  if (endpoint == endpoints_.end()) {
    co_return Sent{};
  }
  env::Endpoint to = endpoint->second;
  const Sent sent = co_await replica::send_snapshot(env_, std::move(to), std::move(message),
                                                    std::move(checkpoint));
  co_return sent;
}

std::string Transport::take(const std::string& bytes, Arrival::Turn& turn) {
  const Frame frame = decode_frame(bytes);
  switch (frame.kind) {
    case FrameKind::messages:
      inbox_.receive(decode_messages(frame.body));
      return {};
    case FrameKind::snapshot_begin:
      turn = arrival_.begin(decode_snapshot_begin(frame.body));
      return encode_frame(FrameKind::snapshot_here,
                          rpc::pack<std::uint64_t>(arrival_.bytes_here()));
    case FrameKind::snapshot_chunk: {
      if (!arrival_.add(turn, decode_snapshot_chunk(frame.body))) {
        return {};
      }
      raft::Message message = arrival_.message();
      const bool arrived = inbox_.receive_snapshot(std::move(message), arrival_.file());
      arrival_.clear();
      probe::tracepoint(ArrivalAnswered{});
      return encode_frame(FrameKind::snapshot_answer, rpc::pack(arrived));
    }
    case FrameKind::founding_question:
      return encode_frame(FrameKind::founding_answer, rpc::pack(inbox_.founding()));
    case FrameKind::snapshot_answer:
    case FrameKind::founding_answer:
    case FrameKind::snapshot_here:
      break;
  }
  Reader::fail("frame.kind", "not a request");
}

env::awaitable<void> Transport::serve(env::Stream stream) {
  Arrival::Turn turn = 0;
  rpc::FrameReader reader;
  for (;;) {
    stream.expires_at(env_.now() + kIdleTimeout);
    const env::Result<std::string> bytes = co_await reader.next(stream);
    if (!bytes) {
      co_return;
    }
    std::string answer;
    try {
      answer = take(*bytes, turn);
    } catch (const rpc::CodecError&) {
      probe::hit<"replica.frame_not_understood">();
      co_return;
    } catch (const store::Error& error) {
      env_.fail_stop(error.what());
      co_return;
    }
    if (!answer.empty()) {
      stream.expires_at(env_.now() + kAnswerTimeout);
      if (co_await rpc::write_frame(stream, answer)) {
        co_return;
      }
    }
  }
}

}  // namespace replica
