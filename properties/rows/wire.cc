#include "properties/rows/wire.h"

#include <chrono>

#include "properties/rows/database.h"

namespace rows {

Wire Wire::take_over(simnet::World& world, simnet::EndId end) {
  const simnet::TcpEndPtr client = world.network().ends().find(end);
  const simnet::TcpEndPtr server =
      client ? world.network().ends().find(client->peer_id()) : nullptr;
  if (!server || !server->is_open() || server->ended() || !client->is_open() || client->ended()) {
    throw Unreadable("the connection is closed");
  }
  client->watch(nullptr);
  server->release_input();
  Wire wire(world, client);
  wire.wait_until([&] {
    while (client->available() > 0) {
      wire.receive();
    }
    return server->all_acknowledged() && client->held_bytes() == 0;
  });
  wire.received_.clear();
  return wire;
}

Wire Wire::connect(simnet::Host& from, const simnet::Host& to, std::uint16_t port) {
  Wire wire(from.world(),
            from.tcp().make_end(to.id(), {from.address(), from.tcp().ephemeral_port()},
                                {to.address(), port}));
  wire.end_->detach_from_process();
  wire.end_->start_connect();
  wire.wait_until([&] { return wire.end_->connected(); });
  return wire;
}

void Wire::wait_until(const std::function<bool()>& is_done) {
  const simnet::Time limit = world_->now() + std::chrono::seconds(10);
  while (!is_done()) {
    if (end_->ended()) {
      throw Unavailable("it refuses or closes the connection");
    }
    if (world_->now() > limit || !world_->step()) {
      throw Unavailable("it does not respond within 10 s");
    }
  }
}

void Wire::send(std::string_view bytes) {
  while (!bytes.empty()) {
    wait_until([this] { return end_->writable() && !end_->ended(); });
    simnet::error_code error;
    bytes.remove_prefix(
        end_->write_now({simnet::Payload::copy_of(bytes.substr(0, simnet::kWrite_bytes))}, error));
    if (error) {  // its program has shut it down, and the server has not heard of that
      throw Unreadable("the connection is closed");
    }
  }
}

void Wire::receive() {
  received_.erase(0, std::exchange(taken_, 0));
  const std::size_t before = received_.size();
  received_.resize(before + end_->available());
  simnet::ReadBuffers into;
  into.assign(simnet::asio::buffer(received_) + before);
  simnet::error_code ignored;
  received_.resize(before + end_->read_now(into, ignored));
}

std::string Wire::take(std::size_t size) {
  while (received_.size() - taken_ < size) {
    wait_until([this] { return end_->available() > 0; });
    receive();
  }
  return received_.substr(std::exchange(taken_, taken_ + size), size);
}

std::string Wire::take_line() {
  std::string line;
  while (!line.ends_with("\r\n")) {
    line += take(1);
  }
  line.resize(line.size() - 2);
  return line;
}

}  // namespace rows
