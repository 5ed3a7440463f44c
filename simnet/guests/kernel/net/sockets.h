// What all sockets have in common. Addresses and values of options are the bytes that a guest has
// passed. No function waits.
#pragma once

#include <netinet/tcp.h>
#include <sys/socket.h>

#include <array>
#include <cstring>
#include <deque>
#include <map>

#include "simnet/guests/kernel/files/open_file.h"

namespace guests::kernel {

class Kernel;
class Process;

template <class Thing>
std::string packed(const Thing& thing) {
  return std::string(bytes_of(thing));
}

// What is missing is 0.
template <class Thing>
Thing unpacked(std::string_view bytes) {
  Thing thing{};
  bytes.copy(reinterpret_cast<char*>(&thing), sizeof thing);
  return thing;
}

// What has arrived and was not read yet.
class Inbox {
 public:
  void add(std::span<const char> bytes, std::string sender, PassedFiles files = {});
  // -EAGAIN: it is empty. Unless `as_stream`, one message is read.
  long read(Transfer& into, bool as_stream);
  void take_files(PassedFiles& into);
  bool empty() const { return messages_.empty(); }
  std::size_t bytes() const { return bytes_; }
  std::size_t first_bytes() const { return empty() ? 0 : messages_.front().bytes.size(); }

 private:
  struct Message {
    std::string bytes;
    std::string sender;
    PassedFiles files;
  };
  std::deque<Message> messages_;
  std::size_t bytes_ = 0;
};

class Socket : public OpenFile {
 public:
  Socket(Kernel& kernel, int family, int type);
  ~Socket() override;

  virtual void bind(const std::string& address) = 0;
  // -EINPROGRESS and -EALREADY: call it again to learn the outcome.
  virtual long connect(const std::string& address) = 0;
  virtual void listen(std::size_t /*backlog*/) { throw Failure{EOPNOTSUPP}; }
  // Null: nobody waits.
  virtual std::shared_ptr<Socket> accept(std::string& /*caller*/) { throw Failure{EOPNOTSUPP}; }
  virtual void shut_down(bool reading, bool writing) = 0;
  virtual std::string local() = 0;
  virtual std::string remote() = 0;
  // Null: it is no socket of TCP.
  virtual std::optional<tcp_info> tcp_information() { return std::nullopt; }
  // Those that were sent to it, and not received yet.
  virtual void take_passed_files(PassedFiles& /*into*/) {}

  // Options without an effect are remembered.
  void set_option(int level, int name, const std::string& value);
  std::string get_option(int level, int name);
  struct stat status() override;
  Duration timeout(Events event) const override;
  std::string description() override { return "socket:[" + std::to_string(number_) + "]"; }
  int family() const { return family_; }

 protected:
  template <class Value = int>
  Value option(int level, int name, Value otherwise = {}) const {
    const auto found = options_.find({level, name});
    return found == options_.end() ? otherwise : unpacked<Value>(found->second);
  }
  virtual void options_changed() {}
  virtual int take_error() { return 0; }

  Kernel& kernel_;
  const int family_;
  const int type_;
  const ino_t number_;
  ucred peer_credentials_{0, UINT32_MAX, UINT32_MAX};
  bool listens_ = false;
  bool reading_shut_ = false;
  bool writing_shut_ = false;
  std::map<std::pair<int, int>, std::string> options_;
};

inline constexpr int kSocketBuffer = 212'992;
using Pair = std::array<int, 2>;

std::shared_ptr<Socket> make_tcp_socket(Kernel& kernel, int family);
std::shared_ptr<Socket> make_udp_socket(Kernel& kernel, int family);
std::shared_ptr<Socket> make_local_socket(Kernel& kernel, int type);
std::shared_ptr<Socket> make_netlink_socket(Kernel& kernel, int type);
Pair open_pair(Process& process, int type, int flags);
// A socket that was sent to itself would never be closed.
void drop_passed_files(Kernel& kernel);

// Errors: EBADF, ENOTSOCK.
std::shared_ptr<Socket> socket_at(Process& process, int number);
// The addresses and the pointer may be null. `size` becomes that of all `bytes`.
std::string copy_in(Process& process, Address from, socklen_t size);
void copy_out(Process& process, const std::string& bytes, Address into, socklen_t* size);

}  // namespace guests::kernel
