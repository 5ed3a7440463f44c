// A port on which a service listens: the connections that have arrived wait here until the service
// accepts them. Callers may be on other threads than the service.
#pragma once

#include <boost/asio/steady_timer.hpp>
#include <deque>
#include <memory>
#include <mutex>

#include "system/env/env.h"

namespace real {

class Door : public std::enable_shared_from_this<Door> {
 public:
  explicit Door(const env::asio::any_io_executor& executor)
      : news_(executor, env::asio::steady_timer::time_point::max()) {}

  env::asio::any_io_executor executor() { return news_.get_executor(); }
  bool open() const;
  bool has_room() const;
  // A connection that finds no room ends.
  void add(std::unique_ptr<env::StreamBackend> stream);
  void close();  // on the service's thread

  // Errors: operation_aborted when the door has closed.
  static env::awaitable<env::Result<env::Stream>> next(std::shared_ptr<Door> door);

 private:
  static constexpr std::size_t kWaiting = 4096;  // as the backlog of a port on Linux

  bool has_room_locked() const { return open_ && arrived_.size() < kWaiting; }

  env::asio::steady_timer news_;  // cancelled when something has changed
  mutable std::mutex mutex_;      // guards what follows
  std::deque<std::unique_ptr<env::StreamBackend>> arrived_;
  bool open_ = true;
};

}  // namespace real
