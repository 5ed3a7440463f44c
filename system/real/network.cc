#include "system/real/network.h"

#include <boost/asio/local/connect_pair.hpp>
#include <boost/asio/local/stream_protocol.hpp>
#include <unistd.h>
#include <utility>

#include "system/env/async.h"
#include "system/real/dial.h"

namespace real {

namespace asio = env::asio;

class Network::DoorListener final : public env::Listener {
 public:
  DoorListener(std::shared_ptr<Door> door, std::shared_ptr<Entrance> entrance)
      : door_(std::move(door)), entrance_(std::move(entrance)) {}
  ~DoorListener() override {
    door_->close();
    if (entrance_ != nullptr) {
      entrance_->close();
    }
  }
  DoorListener(const DoorListener&) = delete;
  DoorListener& operator=(const DoorListener&) = delete;

  // The listener may be destroyed while this waits.
  env::awaitable<env::Result<env::Stream>> accept() override { return Door::next(door_); }

 private:
  const std::shared_ptr<Door> door_;
  const std::shared_ptr<Entrance> entrance_;  // null: for services of this process only
};

Network::~Network() {
  for (const auto& gate : gates_) {
    gate->close();
  }
  for (const auto& hatch : hatches_) {
    hatch->close();
  }
}

void Network::publish(const env::Endpoint& port, EntranceOptions entrance) {
  published_.insert_or_assign({port.host, port.port}, std::move(entrance));
}

void Network::add_remote(const env::Endpoint& port, const Address& address) {
  remote_[{port.host, port.port}] = address;
}

std::shared_ptr<Door> Network::door_at(const Port& port) const {
  const std::lock_guard lock(mutex_);
  const auto found = doors_.find(port);
  std::shared_ptr<Door> door = found == doors_.end() ? nullptr : found->second.lock();
  return door != nullptr && door->open() ? door : nullptr;
}

env::error_code Network::open_gate(const asio::any_io_executor& executor, const std::string& host,
                                   const Address& address, const TlsContext& tls, Permits permits) {
  let_callers_choose(tls, [this, host](std::uint16_t port) {
    const std::shared_ptr<Door> door = door_at({host, port});
    return door != nullptr && door->has_room();
  });
  const auto always = [] { return true; };
  const auto deliver = [this, host, permits](std::unique_ptr<env::StreamBackend> stream,
                                             std::uint16_t port) {
    if (permits && !permits(stream->peer_name(), port)) {
      return;
    }
    if (const std::shared_ptr<Door> door = door_at({host, port}); door != nullptr) {
      door->add(std::move(stream));
    }
  };
  // An edge has a connection for each request that it has passed on.
  const EntranceOptions gate{.address = address, .tls = tls, .guests_each = 10'000};
  gates_.push_back(std::make_shared<Entrance>(executor, gate, always, deliver));
  return gates_.back()->open();
}

env::error_code Network::open_hatch(const asio::any_io_executor& executor,
                                    const env::Endpoint& port, const std::string& path) {
  const auto deliver = [this, place = Port(port.host, port.port)](int socket) {
    if (const std::shared_ptr<Door> door = door_at(place); door != nullptr) {
      door->add(make_stream(Socket(door->executor(), asio::local::stream_protocol(), socket)));
    } else {
      ::close(socket);
    }
  };
  hatches_.push_back(std::make_shared<Hatch>(executor, path, deliver));
  return hatches_.back()->open();
}

env::Result<std::unique_ptr<env::Listener>> Network::listen(const asio::any_io_executor& executor,
                                                            const env::Endpoint& port) {
  const Port place{port.host, port.port};
  if (door_at(place) != nullptr) {
    return env::error_code(asio::error::address_in_use);
  }
  const auto door = std::make_shared<Door>(executor);
  std::shared_ptr<Entrance> entrance;
  if (const auto published = published_.find(place); published != published_.end()) {
    entrance = std::make_shared<Entrance>(
        executor, published->second, [door] { return door->has_room(); },
        [door](std::unique_ptr<env::StreamBackend> stream, std::uint16_t) {
          door->add(std::move(stream));
        });
    if (const env::error_code error = entrance->open()) {
      return error;
    }
  }
  {
    const std::lock_guard lock(mutex_);
    doors_[place] = door;
  }
  return env::Result<std::unique_ptr<env::Listener>>(
      std::make_unique<DoorListener>(door, std::move(entrance)));
}

env::Result<std::unique_ptr<env::StreamBackend>> Network::join(
    const asio::any_io_executor& executor, const Port& port) {
  const std::shared_ptr<Door> door = door_at(port);
  if (door == nullptr || !door->has_room()) {
    return env::error_code(asio::error::connection_refused);
  }
  asio::local::stream_protocol::socket mine(executor);
  asio::local::stream_protocol::socket theirs(door->executor());
  env::error_code error;
  asio::local::connect_pair(mine, theirs, error);
  if (error) {
    return error;
  }
  door->add(make_stream(Socket(std::move(theirs))));
  return make_stream(Socket(std::move(mine)));
}

env::awaitable<env::Result<env::Stream>> Network::connect(asio::any_io_executor executor,
                                                          std::string from, env::Endpoint to,
                                                          env::Duration timeout) {
  const Port port{to.host, to.port};
  env::Result<std::unique_ptr<env::StreamBackend>> backend =
      env::error_code(asio::error::host_not_found);
  if (hosts_.contains(to.host)) {
    backend = join(executor, port);
  } else if (const auto remote = remote_.find(port); remote != remote_.end()) {
    backend = co_await dial(executor, remote->second, timeout);
  } else if (const auto hatch = hatches_far_.find(port); hatch != hatches_far_.end()) {
    backend = Hatch::knock(executor, hatch->second);
  } else if (websites_.contains(port)) {
    Place place{to.host, std::exchange(to.port, 0)};
    TlsContext visitor = visitor_tls();
    backend =
        co_await dial_gate(executor, std::move(place), std::move(visitor), std::move(to), timeout);
  } else if (const auto gate = gates_far_.find(to.host);
             gate != gates_far_.end() && identities_.contains(from)) {
    Place place = gate->second;
    TlsContext identity = identities_.at(from);
    backend =
        co_await dial_gate(executor, std::move(place), std::move(identity), std::move(to), timeout);
  }
  if (!backend) {
    co_return backend.error();
  }
  env::Stream stream(std::move(*backend));
  co_return std::move(stream);
}

}  // namespace real
