// A TCP socket of a guest: unconnected, connected or listening.
#pragma once

#include <deque>
#include <optional>

#include "simnet/acceptor.h"
#include "simnet/guests/modules/socket.h"
#include "simnet/stream_socket.h"

namespace guests {

class Stream final : public Socket {
 public:
  explicit Stream(simnet::HostContext& context);
  explicit Stream(simnet::stream_socket accepted);

  short ready() override;
  void watch(short events) override;
  ssize_t read(std::span<const iovec> into, int flags) override;
  ssize_t write(std::span<const iovec> from, int flags) override;
  std::size_t available() override { return socket_.available(); }

  int bind(const Address& local) override;
  int connect(const Address& to) override;
  int listen(int backlog) override;
  std::shared_ptr<Socket> accept(Address& peer, int& error) override;
  int shutdown(int how) override;
  int local(Address& address) override;
  int remote(Address& address) override;
  int take_error() override;
  int set_option(int level, int name, const void* value, std::size_t size) override;

 private:
  enum class State { idle, connecting, connected, failed, listening };

  // Tells the observers when the operation is over; `then` comes first.
  template <class Then>
  auto tells(Then then);

  State state_ = State::idle;
  simnet::stream_socket socket_;
  std::optional<simnet::acceptor> acceptor_;
  std::deque<simnet::stream_socket> accepted_;
  int error_ = 0;        // of the failed connection
  bool full_ = false;    // the last write found no room
  bool hears_ = false;   // a wait for something to read is under way
  bool clears_ = false;  // ... for room
};

}  // namespace guests
