#include "system/replica/snapshot_transfer.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "system/replica/peer.h"
#include "system/rpc/binary.h"
#include "system/rpc/frame.h"
#include "system/store/plain_file.h"

namespace replica {
namespace {

constexpr env::Duration kChunkTimeout = std::chrono::seconds(30);
// The receiver answers at once, unless it has just been started and reads what is there.
constexpr env::Duration kHereTimeout = std::chrono::seconds(10);
constexpr std::uint64_t kReadPerSecond_bytes = 50'000'000;
constexpr env::Duration kDurableTimeout = std::chrono::seconds(10);
constexpr std::uint64_t kInstalledPerSecond_bytes = 10'000'000;

class Sender {
 public:
  Sender(env::Env& env, env::Stream stream) : env_(env), stream_(std::move(stream)) {}

  env::awaitable<bool> write(FrameKind kind, std::string body) {
    const std::string frame = encode_frame(kind, body);
    stream_.expires_at(env_.now() + kChunkTimeout);
    const env::error_code error = co_await rpc::write_frame(stream_, frame);
    co_return !error;
  }
  // The body of the next frame of this kind. Null when none comes in time.
  env::awaitable<std::optional<std::string>> read(FrameKind kind, env::Duration timeout) {
    stream_.expires_at(env_.now() + timeout);
    for (;;) {
      const env::Result<std::string> bytes = co_await reader_.next(stream_);
      if (!bytes) {
        co_return std::nullopt;
      }
      const Frame frame = decode_frame(*bytes);
      if (frame.kind == kind) {
        co_return std::string(frame.body);
      }
    }
  }

 private:
  env::Env& env_;
  env::Stream stream_;
  rpc::FrameReader reader_;
};

env::awaitable<bool> send_from(Sender& to, const Checkpoint& checkpoint, std::uint64_t offset) {
  // Even when nothing is missing, one chunk is sent, because the last chunk completes the transfer.
  do {
    const std::string bytes = checkpoint.read(offset, kChunk_bytes);
    const SnapshotChunk chunk{offset, bytes};
    std::string body = encode(chunk);
    offset += bytes.size();
    const bool written = co_await to.write(FrameKind::snapshot_chunk, std::move(body));
    if (!written || (bytes.empty() && offset < checkpoint.total_bytes)) {
      co_return false;
    }
  } while (offset < checkpoint.total_bytes);
  co_return true;
}

}  // namespace

std::string Checkpoint::read(std::uint64_t offset, std::size_t count) const {
  for (const store::FilePart& part : parts) {
    if (offset < part.bytes) {
      return store::PlainFile(part.file).read(offset,
                                              std::min<std::uint64_t>(count, part.bytes - offset));
    }
    offset -= part.bytes;
  }
  return {};
}

env::Duration time_to_install(const Checkpoint& checkpoint) {
  return kDurableTimeout + std::chrono::seconds(checkpoint.total_bytes / kInstalledPerSecond_bytes);
}

env::awaitable<Sent> send_snapshot(env::Env& env, env::Endpoint to, raft::Message message,
                                   std::shared_ptr<const Checkpoint> checkpoint) {
  Sent sent;
  env::Result<env::Stream> connected = co_await env.connect(to, Peer::kConnectTimeout);
  if (!connected) {
    co_return sent;
  }
  Sender sender(env, std::move(*connected));
  const std::uint64_t total = checkpoint->total_bytes;
  const SnapshotBegin begin{std::move(message), total, checkpoint->hash};
  std::string first = encode(begin);
  if (!co_await sender.write(FrameKind::snapshot_begin, std::move(first))) {
    co_return sent;
  }
  try {
    const env::Duration patience =
        kHereTimeout + std::chrono::seconds(total / kReadPerSecond_bytes);
    const std::optional<std::string> here =
        co_await sender.read(FrameKind::snapshot_here, patience);
    if (!here) {
      co_return sent;
    }
    sent.there_bytes = std::min(rpc::unpack<std::uint64_t>(*here), total);
    if (co_await send_from(sender, *checkpoint, sent.there_bytes)) {
      sent.whole = true;
      const std::optional<std::string> answer =
          co_await sender.read(FrameKind::snapshot_answer, time_to_install(*checkpoint));
      sent.arrived = answer && rpc::unpack<bool>(*answer);
    }
  } catch (const rpc::CodecError&) {
  }
  co_return sent;
}

}  // namespace replica
