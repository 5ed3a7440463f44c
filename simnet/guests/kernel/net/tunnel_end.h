// The buffers between a guest's TCP socket and its connection, if that has a Tunnel.
#pragma once

#include "simnet/guests/kernel/kernel.h"
#include "simnet/guests/repeating_tunnel.h"
#include "simnet/tcp.h"

namespace guests::kernel {

class TunnelEnd {
 public:
  // `named_port`: the one that the guest has connected to.
  TunnelEnd(Kernel& kernel, std::unique_ptr<Tunnel> tunnel, std::uint16_t named_port)
      : kernel_(kernel),
        tunnel_(std::move(tunnel)),
        repeating_(dynamic_cast<RepeatingTunnel*>(tunnel_.get())),
        named_port_(named_port) {}

  std::uint16_t named_port() const { return named_port_; }
  // Takes all of the bytes.
  void write(simnet::TcpEnd& end, std::string_view bytes);
  // Call this when the connection has room again.
  void flush(simnet::TcpEnd& end);
  // Sends the rest beyond the window. Call it before the guest's FIN, which must not overtake it.
  void flush_all(simnet::TcpEnd& end);
  bool has_unread() const { return !to_guest_.empty(); }
  // Takes what has arrived, and returns how many bytes the guest can read.
  std::size_t receive(simnet::TcpEnd& end);
  long read(Transfer& into);

  bool repeats() const { return repeating_ != nullptr; }
  // Returns the pause before a new connection, whose bytes then wait for flush(). Null: none is
  // wanted. REQUIRES: repeats(), also for the next two.
  std::optional<Duration> repeat(RepeatingTunnel::Connection connection);
  Duration patience() const { return repeating_->patience(); }
  void guest_ends() { repeating_->guest_ends(); }

 private:
  Kernel& kernel_;
  const std::unique_ptr<Tunnel> tunnel_;
  RepeatingTunnel* const repeating_;  // the same; null: it is another kind
  const std::uint16_t named_port_;
  std::string to_guest_;
  std::string to_peer_;
  bool has_peer_ended_ = false;
};

}  // namespace guests::kernel
