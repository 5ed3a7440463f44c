// What all sockets of a guest have in common.
#pragma once

#include <sys/socket.h>

#include <algorithm>
#include <map>
#include <memory>
#include <utility>
#include <vector>

#include "simnet/guests/modules/descriptor.h"

namespace guests {

struct Address {
  sockaddr_storage bytes{};
  socklen_t size = sizeof(sockaddr_storage);

  template <class Endpoint>
  Endpoint endpoint() const {
    Endpoint result;
    const std::size_t used = std::min<std::size_t>(size, result.capacity());
    std::copy_n(reinterpret_cast<const char*>(&bytes), used,
                reinterpret_cast<char*>(result.data()));
    result.resize(used);
    return result;
  }
  template <class Endpoint>
  void set(const Endpoint& from) {
    std::copy_n(reinterpret_cast<const char*>(from.data()), from.size(),
                reinterpret_cast<char*>(&bytes));
    size = static_cast<socklen_t>(from.size());
  }
};

// Functions return -errno when they fail. Those that can wait do so, unless the socket does not
// block.
class Socket : public Descriptor {
 public:
  explicit Socket(int type) : type_(type) {}

  virtual int bind(const Address& local) = 0;
  virtual int connect(const Address& to) = 0;
  virtual int listen(int) { return -EOPNOTSUPP; }
  virtual std::shared_ptr<Socket> accept(Address&, int& error) {
    error = -EOPNOTSUPP;
    return nullptr;
  }
  virtual int shutdown(int how) = 0;
  virtual int local(Address& address) = 0;
  virtual int remote(Address& address) = 0;
  // The error of a connection that has failed, once; 0: there is none.
  virtual int take_error() { return 0; }
  virtual ssize_t send_to(std::span<const iovec> from, const Address&, int flags) {
    return write(from, flags);
  }
  virtual ssize_t receive_from(std::span<const iovec> into, Address& sender, int flags) {
    sender.size = 0;
    return read(into, flags);
  }

  int type() const { return type_; }
  // Options without an effect are remembered.
  virtual int set_option(int level, int name, const void* value, std::size_t size);
  int get_option(int level, int name, void* value, socklen_t& size);

 private:
  const int type_;
  std::map<std::pair<int, int>, std::vector<char>> options_;
};

}  // namespace guests
