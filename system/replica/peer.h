// Sends messages to one other member, in order, over a connection of its own. Delivery is not
// guaranteed, because Raft repeats what it needs. The queue is bounded, and is dropped when the
// peer cannot be reached: an absent peer costs no memory and gets no outdated messages when it
// returns.
//
// Snapshots go over other connections (snapshot_transfer.h): a heartbeat never waits
// behind one.
#pragma once

#include <deque>

#include "system/env/async.h"
#include "system/probe/threshold.h"
#include "system/raft/message.h"

namespace replica {

class Peer {
 public:
  // Limit of the queue. The message that crosses it is still queued.
  static inline const probe::Threshold<std::size_t> kQueueLimit_bytes{
      "replica.queue_bytes", 512 * 1024, {2000, 8000}};
  // Limit of a frame, unless a single message is larger. It keeps what follows a large append from
  // being late on a slow link.
  static inline const probe::Threshold<std::size_t> kFrame_bytes{
      "replica.frame_bytes", 64 * 1024, {200, 2000}};
  static constexpr env::Duration kConnectTimeout = std::chrono::seconds(2);
  // After this time without a message an empty frame is sent. The peer closes a connection that was
  // silent for three times as long.
  static constexpr env::Duration kKeepAlive = std::chrono::seconds(10);

  // Ownership: `env` and the Peer outlive the coroutine that start() begins.
  Peer(env::Env& env, env::Endpoint endpoint);

  void start() { env::spawn(env_, run()); }
  void send(raft::Message message);

 private:
  // Keeps the connection open. Callbacks write to it, because a coroutine that waits for each
  // message costs several times as much.
  env::awaitable<void> run();
  env::awaitable<bool> connect();
  env::awaitable<void> keep_alive();
  // Writes in a separate task, so that messages sent at the same moment share one frame.
  void write_soon();
  void write_frame();
  void write_rest();
  void wrote(env::error_code error, std::size_t count);
  void drop_all();
  std::string next_frame();

  env::Env& env_;
  const env::Endpoint endpoint_;
  env::Stream stream_;
  std::deque<raft::Message> queue_;
  std::size_t queued_bytes_ = 0;
  std::string frame_;              // that is being written
  std::size_t written_bytes_ = 0;  // of it
  bool writing_ = false;           // or about to
  env::Instant written_at_{};      // the latest frame
  env::Condition lost_;            // the connection
};

}  // namespace replica
