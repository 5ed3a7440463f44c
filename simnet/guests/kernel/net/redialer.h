// Replaces the connection of a guest's TCP socket when its RepeatingTunnel asks for that. The guest
// must never see the connection that has failed, so look() comes before each of its calls.
#pragma once

#include <functional>

#include "simnet/guests/kernel/net/tunnel_end.h"

namespace guests::kernel {

class Redialer {
 public:
  struct Socket {
    const simnet::TcpEndPtr& end;
    std::function<void(simnet::TcpEndPtr)> take;  // in place of `end`
    std::function<void()> on_change;
  };

  // Ownership: `tunnel` and the socket outlive it. REQUIRES: the tunnel repeats.
  Redialer(const Machine& machine, TunnelEnd& tunnel, Socket socket);

  void look() { look(false); }
  // For a call from inside the TCP stack, where no connection may be closed. Until the look, the
  // state of the connection must stay hidden.
  void look_soon();
  bool is_look_due() const { return is_look_due_; }
  void note_traffic();

 private:
  void look(bool is_silent);

  const Machine machine_;
  TunnelEnd& tunnel_;
  const Socket socket_;
  Timer next_look_;
  Timer pause_;
  Timer patience_;
  bool is_look_due_ = false;
  bool was_connected_ = false;
};

}  // namespace guests::kernel
