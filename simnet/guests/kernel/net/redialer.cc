#include "simnet/guests/kernel/net/redialer.h"

#include <utility>

#include "simnet/host.h"

namespace guests::kernel {

Redialer::Redialer(const Machine& machine, TunnelEnd& tunnel, Socket socket)
    : machine_(machine),
      tunnel_(tunnel),
      socket_(std::move(socket)),
      next_look_(machine,
                 [this] {
                   look(false);
                   socket_.on_change();
                 }),
      pause_(machine,
             [this] {
               if (socket_.end && !socket_.end->failed()) {
                 socket_.end->start_connect();
               }
             }),
      patience_(machine, [this] { look(true); }) {}

void Redialer::look_soon() {
  is_look_due_ = true;
  next_look_.set(machine_.now());
}

void Redialer::note_traffic() { patience_.set(machine_.after(tunnel_.patience())); }

void Redialer::look(bool is_silent) {
  using enum RepeatingTunnel::Connection;
  is_look_due_ = false;
  const simnet::TcpEndPtr end = socket_.end;
  if (!end || (!end->connected() && !end->failed())) {
    return;
  }
  if (end->connected() && !std::exchange(was_connected_, true)) {
    note_traffic();
  }
  tunnel_.receive(*end);
  if (!end->failed()) {
    tunnel_.flush(*end);
  }
  const auto if_open = is_silent ? silent : open;
  const auto if_ended = end->connected() ? ended : refused;
  const std::optional<Duration> pause = tunnel_.repeat(end->ended() ? if_ended : if_open);
  if (!pause) {
    return;
  }
  end->watch(nullptr);
  end->close(false);
  simnet::TcpStack& stack = machine_.host().tcp();
  was_connected_ = false;
  socket_.take(stack.make_end(end->peer_host(), {end->local.address(), stack.ephemeral_port()},
                              end->remote));
  pause_.set(machine_.after(*pause));
}

}  // namespace guests::kernel
