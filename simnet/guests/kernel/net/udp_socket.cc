// A socket of udp(7) on the UDP of its host.
#include "simnet/guests/kernel/net/internet_socket.h"
#include "simnet/guests/kernel/net/name_server.h"

namespace guests::kernel {
namespace {

using boost::asio::ip::udp;

class UdpSocket final : public InternetSocket, public std::enable_shared_from_this<UdpSocket> {
 public:
  UdpSocket(Kernel& kernel, int family) : InternetSocket(kernel, family, SOCK_DGRAM) {}

  Events ready() override {
    return POLLOUT | (inbox_.empty() ? 0 : POLLIN) | (reading_shut_ ? POLLIN | POLLRDHUP : 0) |
           (reading_shut_ && writing_shut_ ? POLLHUP : 0);
  }
  long read(Transfer& into) override {
    const bool may_wait = (into.flags & MSG_DONTWAIT) == 0 && (flags & O_NONBLOCK) == 0;
    return may_wait && reading_shut_ && inbox_.empty() ? 0 : inbox_.read(into, false);
  }
  std::size_t available() override { return inbox_.first_bytes(); }

  long write(Transfer& from) override {
    require(peer_ || !from.address.empty(), EDESTADDRREQ);
    require(!writing_shut_, EPIPE);
    const Place to = from.address.empty() ? *peer_ : target_in(from.address);
    const std::string_view bytes(from.bytes.data(), from.bytes.size());
    open_port();
    kernel_.note_network_use();
    if (to == kNameServer || to == kNameServerOfDocker) {
      ask_name_server(kernel_, std::string(bytes),
                      [weak = weak_from_this(), to](const std::string& answer) {
                        if (const auto self = weak.lock()) {
                          self->arrived(answer, to);
                        }
                      });
      return std::ssize(bytes);
    }
    const simnet::error_code error =
        port_->send(simnet::Payload::copy_of(bytes), endpoint<udp>(to));
    return error ? -error.value() : std::ssize(bytes);
  }

  void bind(const std::string& address) override {
    InternetSocket::bind(address);
    open_port();
  }

  long connect(const std::string& address) override {
    peer_ = unpacked<sa_family_t>(address) == AF_UNSPEC ? std::nullopt
                                                        : std::optional(target_in(address));
    if (peer_) {
      open_port();
      choose_address(*peer_);
    } else if (port_) {
      local_ = Place::of(port_->local());
    }
    return 0;
  }

  // Linux does it even when it says that there is no connection.
  void shut_down(bool reading, bool writing) override {
    reading_shut_ = reading_shut_ || reading;
    writing_shut_ = writing_shut_ || writing;
    announce(kAnyEvent);
    require(peer_.has_value(), ENOTCONN);
  }

  std::string remote() override {
    require(peer_.has_value(), ENOTCONN);
    return written(*peer_);
  }

 private:
  static constexpr Place kNameServer{0x7f00'0035, 53};
  static constexpr Place kNameServerOfDocker{0x7f00'000b, 53};

  void open_port() {
    if (!port_ && !hears_nobody()) {
      choose_port();
      port_ = host().udp().bind(endpoint<udp>(local_));
      if (!port_) {
        throw Refusal{"for a second socket on one port"};
      }
      port_->watch(this);
    }
  }

  void port_changed(bool) override {
    std::string bytes(port_->available(), '\0');
    udp::endpoint sender;
    simnet::DatagramPlace place;
    place.assign(boost::asio::buffer(bytes));
    place.sender = &sender;
    simnet::error_code error;
    port_->receive_now(place, error);
    arrived(bytes, Place::of(sender));
  }

  void arrived(const std::string& bytes, Place sender) {
    if (peer_.value_or(sender) == sender &&
        std::cmp_less(inbox_.bytes(), option(SOL_SOCKET, SO_RCVBUF, kSocketBuffer))) {
      inbox_.add(bytes, written(sender));
      announce(POLLIN);
    }
  }

  std::unique_ptr<simnet::UdpPort> port_;
  std::optional<Place> peer_;
  Inbox inbox_;
};

}  // namespace

std::shared_ptr<Socket> make_udp_socket(Kernel& kernel, int family) {
  return std::make_shared<UdpSocket>(kernel, family);
}

}  // namespace guests::kernel
