#include "simnet/guests/kernel/net/tunnel_end.h"

#include <sys/socket.h>

#include "simnet/guests/kernel/memory/counter_ban.h"

namespace guests::kernel {

void TunnelEnd::write(simnet::TcpEnd& end, std::string_view bytes) {
  lift_counter_ban();
  const Tunnel::Output output = tunnel_->from_guest(bytes);
  to_guest_ += output.to_guest;
  to_peer_ += output.to_peer;
  if (!output.failure.empty()) {
    kernel_.note_gap(output.failure);
  }
  flush(end);
}

void TunnelEnd::flush(simnet::TcpEnd& end) {
  for (simnet::error_code error; !error && !to_peer_.empty() && end.writable();) {
    const std::string_view part = std::string_view(to_peer_).substr(0, simnet::kWrite_bytes);
    to_peer_.erase(0, end.write_now({simnet::Payload::copy_of(part)}, error));
  }
}

void TunnelEnd::flush_all(simnet::TcpEnd& end) {
  if (end.connected() && !end.failed()) {
    flush(end);
    end.pass_to_peer(std::exchange(to_peer_, {}));
  }
}

// A guest that does not read must still hold up its peer.
std::size_t TunnelEnd::receive(simnet::TcpEnd& end) {
  if (to_guest_.size() >= simnet::kWindow_bytes) {
    return to_guest_.size();
  }
  lift_counter_ban();
  for (simnet::error_code error; !error && end.available() > 0;) {
    std::string bytes(end.available(), '\0');
    simnet::ReadBuffers into;
    into.assign(boost::asio::mutable_buffer(bytes.data(), bytes.size()));
    bytes.resize(end.read_now(into, error));
    to_guest_ += tunnel_->from_peer(bytes);
  }
  if (end.ended() && !end.failed() && !std::exchange(has_peer_ended_, true)) {
    to_guest_ += tunnel_->peer_ends();
  }
  return to_guest_.size();
}

std::optional<Duration> TunnelEnd::repeat(RepeatingTunnel::Connection connection) {
  lift_counter_ban();
  std::optional<RepeatingTunnel::Repeat> repeat = repeating_->repeat(connection);
  if (!repeat) {
    return std::nullopt;
  }
  to_peer_ = std::move(repeat->to_peer);
  has_peer_ended_ = false;
  return repeat->pause;
}

long TunnelEnd::read(Transfer& into) {
  const std::size_t count = to_guest_.copy(into.bytes.data(), into.bytes.size());
  if ((into.flags & MSG_PEEK) == 0) {
    to_guest_.erase(0, count);
  }
  return static_cast<long>(count);
}

}  // namespace guests::kernel
