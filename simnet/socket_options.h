// Stores the options of a socket and returns them. Only three of them have an effect.
// send_buffer_size limits how much a stream may have sent without the peer having read it.
// receive_buffer_size limits what a datagram socket holds. linger with time 0 makes close() send a
// reset.
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/socket_base.hpp>
#include <cstdint>
#include <cstring>
#include <map>
#include <memory>
#include <utility>
#include <vector>

namespace simnet {

class SocketOptions {
 public:
  static constexpr int kBuffer_bytes = 64 * 1024;
  using Key = std::pair<int, int>;  // level, name

  // `buffer_bytes` is the size of buffers whose option was not set.
  explicit SocketOptions(int buffer_bytes = kBuffer_bytes) : buffer_bytes_(buffer_bytes) {}

  template <class Protocol, class Option>
  void set(const Protocol& protocol, const Option& option) {
    const auto* bytes =
        static_cast<const std::uint8_t*>(static_cast<const void*>(option.data(protocol)));
    if (values_ == nullptr) {
      values_ = std::make_unique<Values>();
    }
    (*values_)[{option.level(protocol), option.name(protocol)}].assign(
        bytes, bytes + option.size(protocol));
  }
  // An option that was not set is all zeros, except for the sizes of buffers.
  template <class Protocol, class Option>
  void get(const Protocol& protocol, Option& option) const {
    std::memset(static_cast<void*>(option.data(protocol)), 0, option.size(protocol));
    const int name = option.name(protocol);
    if (option.level(protocol) == SOL_SOCKET && (name == SO_SNDBUF || name == SO_RCVBUF) &&
        option.size(protocol) == sizeof(buffer_bytes_)) {
      std::memcpy(static_cast<void*>(option.data(protocol)), &buffer_bytes_, sizeof(buffer_bytes_));
    }
    if (values_ == nullptr) {
      return;
    }
    const auto found = values_->find({option.level(protocol), option.name(protocol)});
    if (found != values_->end() && found->second.size() == option.size(protocol)) {
      std::memcpy(static_cast<void*>(option.data(protocol)), found->second.data(),
                  found->second.size());
    }
  }

 private:
  using Values = std::map<Key, std::vector<std::uint8_t>>;
  int buffer_bytes_;
  std::unique_ptr<Values> values_;  // null while nothing was set
};

// Asio's functions exist in two forms: one returns the error, one throws it. This makes the second
// from the first.
inline void throw_error(const boost::system::error_code& error, const char* what) {
  if (error) {
    throw boost::system::system_error(error, what);
  }
}

namespace detail {

// The same for a call that has returned `value` and set `error`.
template <class Value>
Value or_throw(Value value, const boost::system::error_code& error, const char* what) {
  throw_error(error, what);
  return value;
}

}  // namespace detail
}  // namespace simnet
