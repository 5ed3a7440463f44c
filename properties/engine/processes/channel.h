// Messages between two processes, over a pair of Unix sockets.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace traces {

class Channel {
 public:
  Channel() = default;
  Channel(Channel&& other) noexcept : socket_(std::exchange(other.socket_, -1)) {}
  Channel& operator=(Channel&& other) noexcept {
    std::swap(socket_, other.socket_);
    return *this;
  }
  ~Channel();

  // Errors: std::system_error.
  static std::pair<Channel, Channel> make();

  // `end` goes along, if it is given. A message to a process that has ended is dropped.
  void send(std::string_view message, const Channel* end = nullptr) const;
  // Null: the other side has ended or hung up. `end` gets the one that came along.
  std::optional<std::string> receive(Channel* end = nullptr) const;
  // Also for the copies of this end that forks have inherited.
  void hang_up() const;
  // An isolated worker (worker_process.h) closes the ends that it inherits, except after this.
  void keep_in_workers();
  // For poll(2).
  int descriptor() const { return socket_; }

 private:
  explicit Channel(int socket) : socket_(socket) {}

  int socket_ = -1;
};

}  // namespace traces
