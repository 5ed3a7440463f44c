// A UDP socket of a guest.
#pragma once

#include "simnet/datagram_socket.h"
#include "simnet/guests/modules/socket.h"

namespace guests {

class Datagram final : public Socket {
 public:
  explicit Datagram(simnet::HostContext& context);

  short ready() override;
  void watch(short events) override;
  ssize_t read(std::span<const iovec> into, int flags) override;
  ssize_t write(std::span<const iovec> from, int flags) override;
  ssize_t send_to(std::span<const iovec> from, const Address& to, int flags) override;
  ssize_t receive_from(std::span<const iovec> into, Address& sender, int flags) override;
  std::size_t available() override { return socket_.available(); }

  int bind(const Address& local) override;
  int connect(const Address& to) override;
  int shutdown(int) override { return 0; }
  int local(Address& address) override;
  int remote(Address& address) override;

 private:
  simnet::datagram_socket socket_;
  bool hears_ = false;  // a wait for a datagram is under way
};

}  // namespace guests
