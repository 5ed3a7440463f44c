// The buffers between a guest's TCP socket and its connection, if that has a Tunnel.
#pragma once

#include "simnet/guests/kernel/kernel.h"
#include "simnet/tcp.h"

namespace guests::kernel {

class TunnelEnd {
 public:
  // `named_port`: the one that the guest has connected to.
  TunnelEnd(Kernel& kernel, std::unique_ptr<Tunnel> tunnel, std::uint16_t named_port)
      : kernel_(kernel), tunnel_(std::move(tunnel)), named_port_(named_port) {}

  std::uint16_t named_port() const { return named_port_; }
  // Takes all of the bytes.
  void write(simnet::TcpEnd& end, std::string_view bytes);
  // Call this when the connection has room again.
  void flush(simnet::TcpEnd& end);
  bool has_unread() const { return !to_guest_.empty(); }
  // Takes what has arrived, and returns how many bytes the guest can read.
  std::size_t receive(simnet::TcpEnd& end);
  long read(Transfer& into);

 private:
  Kernel& kernel_;
  const std::unique_ptr<Tunnel> tunnel_;
  const std::uint16_t named_port_;
  std::string to_guest_;
  std::string to_peer_;
  bool has_peer_ended_ = false;
};

}  // namespace guests::kernel
