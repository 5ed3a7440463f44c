// A socket of tcp(7) on the TCP of its host.
#include <netinet/tcp.h>

#include "simnet/guests/kernel/memory/counter_ban.h"
#include "simnet/guests/kernel/net/internet_socket.h"
#include "simnet/guests/kernel/net/redialer.h"
#include "simnet/guests/kernel/net/tunnel_end.h"
#include "simnet/world.h"

namespace guests::kernel {
namespace {

using boost::asio::ip::tcp;
using std::chrono::seconds;

// Linux's defaults: tcp_syn_retries, tcp_retries2 and TIME_WAIT.
constexpr seconds kGivesUpCalling(127);
constexpr seconds kGivesUpSending(924);
constexpr seconds kTimeWait(60);

class TcpSocket final : public InternetSocket {
 public:
  TcpSocket(Kernel& kernel, int family)
      : InternetSocket(kernel, family, SOCK_STREAM),
        silence_(kernel.machine, [this] { keep_alive(); }) {
    for (const auto& [name, usual] : {std::pair(TCP_KEEPIDLE, 7200),
                                      {TCP_KEEPINTVL, 75},
                                      {TCP_KEEPCNT, 9},
                                      {TCP_MAXSEG, 1460}}) {
      options_[{IPPROTO_TCP, name}] = packed(usual);
    }
  }
  ~TcpSocket() override {
    if (end_) {
      const auto lingers = option<linger>(SOL_SOCKET, SO_LINGER);
      const bool resets = (lingers.l_onoff != 0 && lingers.l_linger == 0) || end_->available() > 0;
      end_->watch(nullptr);
      if (!resets) {
        note_time_wait();
      }
      if (!resets && tunnel_) {
        tunnel_->flush_all(*end_);
      }
      end_->close(resets);
    }
  }

  Events ready() override {
    if (!end_) {
      return !listens_                                                        ? POLLOUT | POLLHUP
             : !earlier_callers_.empty() || (listener_ && listener_->ready()) ? POLLIN
                                                                              : 0;
    }
    if (redialer_ && redialer_->is_look_due()) {
      return tunnel_->has_unread() ? POLLIN : 0;
    }
    const bool ended = end_->ended() || reading_shut_;
    const bool has_room = end_->writable();
    const bool has_bytes =
        end_->available() > 0 || !local_answer_.empty() || (tunnel_ && tunnel_->has_unread());
    waits_for_room_ = waits_for_room_ || !has_room;
    return (ended ? POLLIN | POLLRDHUP : 0) | (has_bytes ? POLLIN : 0) | (has_room ? POLLOUT : 0) |
           (end_->failed() || (ended && writing_shut_) ? POLLHUP : 0) |
           (end_->has_untold_error() ? POLLERR : 0);
  }

  void note_stall(Transfer& into) {
    if (end_->reader_resumes() != Time()) {
      into.resumes = [end = end_] { return end->reader_resumes(); };
      end_->stalled_reads += end_->reader_resumes() > host().world().now() ? 1 : 0;
    }
  }

  // Takes all that has arrived, although simnet can shorten reads. Programs conclude from a short
  // read that nothing is left, as epoll(7) allows.
  long read(Transfer& into) override {
    require(end_ != nullptr, ENOTCONN);
    if (is_redialing()) {
      return -EAGAIN;
    }
    if (!local_answer_.empty()) {
      const std::size_t count = local_answer_.copy(into.bytes.data(), into.bytes.size());
      local_answer_.erase(0, (into.flags & MSG_PEEK) != 0 ? 0 : count);
      return static_cast<long>(count);
    }
    if (tunnel_ && tunnel_->receive(*end_) > 0) {
      note_stall(into);
      return tunnel_->read(into);
    }
    const boost::asio::mutable_buffer all(into.bytes.data(), into.bytes.size());
    if ((into.flags & MSG_PEEK) != 0 && end_->available() > 0) {
      return static_cast<long>(end_->peek(all));
    }
    std::size_t done = 0;
    simnet::error_code error;
    do {
      simnet::ReadBuffers rest;
      rest.assign(all + done);
      done += end_->read_now(rest, error);
    } while (done < all.size() && end_->available() > 0);
    note_stall(into);
    const bool at_end =
        error == boost::asio::error::eof || (reading_shut_ && error.value() == EAGAIN);
    return !error || at_end ? static_cast<long>(done) : -number_of(error);
  }

  long write(Transfer& from) override {
    if (!end_) {
      return -EPIPE;
    }
    if ((is_redialing() || !end_->writable()) && !from.bytes.empty()) {
      waits_for_room_ = true;
      return -EAGAIN;
    }
    const std::string_view part(from.bytes.data(),
                                std::min(from.bytes.size(), simnet::kWrite_bytes));
    const std::optional<Opening> opening =
        !tunnel_ || redialer_ ? rewritten_opening(part) : std::nullopt;
    if (opening && opening->to_peer.empty()) {
      local_answer_ = opening->to_guest;
      announce(POLLIN);
      return std::ssize(part);
    }
    if (tunnel_ && !end_->failed() && !writing_shut_) {
      tunnel_->write(*end_, opening ? opening->to_peer : part);
      if (redialer_) {
        redialer_->note_traffic();
        redialer_->look();
      }
      if (tunnel_->has_unread()) {
        announce(POLLIN);
      }
      return std::ssize(part);
    }
    simnet::error_code error;
    const std::size_t sent =
        end_->write_now({simnet::Payload::copy_of(opening ? opening->to_peer : part)}, error);
    return error ? -number_of(error) : static_cast<long>(sent);
  }

  std::size_t available() override {
    if (!end_ || is_redialing()) {
      return 0;
    }
    return local_answer_.size() + (tunnel_ ? tunnel_->receive(*end_) : end_->available());
  }
  bool is_stream() const override { return true; }

  long connect(const std::string& address) override {
    if (calling_) {
      return outcome_of_call();
    }
    require(!end_ && !listens_, EISCONN);
    kernel_.note_network_use();
    Place to = forwarded(target_in(address));
    const simnet::HostId target = host_at(host(), endpoint<tcp>(to).address());
    if (target == 0) {
      kernel_.note_unknown_host(endpoint<tcp>(to).address().to_string());
      return -EHOSTUNREACH;
    }
    to.port = open_tunnel(target, to.port);
    choose_address(to);
    choose_port();
    take(host().tcp().make_end(target, endpoint<tcp>(local_), endpoint<tcp>(to)));
    calling_ = true;
    end_->start_connect();
    return -EINPROGRESS;
  }

  void listen(std::size_t backlog) override {
    require(!end_, EINVAL);
    choose_port();
    require(listens_ || !is_taken(local_), EADDRINUSE);
    listens_ = true;
    backlog_ = backlog;
    while (listener_ && listener_->ready()) {  // they outlast the change of the backlog
      earlier_callers_.push_back(take_caller());
    }
    listener_ = nullptr;
    if (!hears_nobody()) {
      listener_ = host().tcp().listen_beside(endpoint<tcp>(local_), backlog);
      listener_->watch(this);
    }
  }

  std::shared_ptr<Socket> accept(std::string& caller) override {
    require(listens_, EINVAL);
    if (ready() == 0) {
      return nullptr;
    }
    kernel_.note_network_use();
    const auto accepted = earlier_callers_.empty() ? take_caller() : earlier_callers_.pop_front();
    caller = written(Place::of(accepted->end_->remote));
    return accepted;
  }

  void shut_down(bool reading, bool writing) override {
    if (redialer_) {
      redialer_->look();
      tunnel_->guest_ends();
    }
    if (tunnel_ && end_ && writing) {
      tunnel_->flush_all(*end_);
    }
    if (listens_) {
      listens_ = !reading;
      listener_ = reading ? nullptr : listener_;
    } else if (end_ && !end_->connected() && !end_->failed()) {
      end_->drop(boost::asio::error::connection_aborted);
    } else {
      require(end_ && !(writing_shut_ && end_->ended()) && !end_->shutdown(false, writing),
              ENOTCONN);
      if (writing) {
        note_time_wait();
      }
      reading_shut_ = reading_shut_ || reading;
      writing_shut_ = writing_shut_ || writing;
    }
    announce(kAnyEvent);
  }

  std::string remote() override {
    require(end_ && end_->connected() && !end_->failed(), ENOTCONN);
    Place place = Place::of(end_->remote);
    place.port = tunnel_ ? tunnel_->named_port() : place.port;
    return written(place);
  }

  // Of a listener, Linux gives the length and the limit of its queue in place of two counters.
  std::optional<tcp_info> tcp_information() override {
    auto information = unpacked<tcp_info>({});
    information.tcpi_state = state();
    if (listens_) {
      information.tcpi_unacked = static_cast<std::uint32_t>(earlier_callers_.size() +
                                                            (listener_ ? listener_->waiting() : 0));
      information.tcpi_sacked = static_cast<std::uint32_t>(backlog_ - 1);
    } else {
      information.tcpi_snd_mss = information.tcpi_rcv_mss = information.tcpi_advmss =
          option<std::uint32_t>(IPPROTO_TCP, TCP_MAXSEG);
    }
    return information;
  }

 private:
  std::optional<Opening> rewritten_opening(std::string_view bytes) {
    if (bytes.empty() || std::exchange(has_written_, true) || !kernel_.program->rewrite_opening ||
        end_->failed() || end_->peer_host() == host().id()) {
      return std::nullopt;
    }
    return kernel_.program->rewrite_opening(host(), *end_, bytes);
  }

  Place forwarded(Place to) const {
    const auto found = kernel_.program->forwarded_ports.find(to.port);
    const bool is_forwarded = found != kernel_.program->forwarded_ports.end() &&
                              endpoint<tcp>(to).address().is_loopback();
    return is_forwarded ? Place::of(found->second) : to;
  }

  // Whether its tunnel is waiting for a connection. That is decided now, if the last one has
  // failed.
  bool is_redialing() {
    if (!redialer_ || !end_) {
      return false;
    }
    redialer_->look();
    return !end_->connected() && !end_->failed();
  }

  // Returns the port to which the connection goes.
  std::uint16_t open_tunnel(simnet::HostId target, std::uint16_t port) {
    redialer_.reset();
    tunnel_.reset();
    if (!kernel_.program->tunnel_to) {
      return port;
    }
    lift_counter_ban();
    std::unique_ptr<Tunnel> tunnel = kernel_.program->tunnel_to(target, port);
    if (!tunnel) {
      return port;
    }
    const std::uint16_t peer_port = tunnel->peer_port();
    tunnel_.emplace(kernel_, std::move(tunnel), port);
    if (tunnel_->repeats()) {
      const auto on_change = [this] {
        options_changed();
        announce(kAnyEvent);
      };
      redialer_.emplace(kernel_.machine, *tunnel_,
                        Redialer::Socket{.end = end_,
                                         .take = std::bind_front(&TcpSocket::take, this),
                                         .on_change = on_change});
    }
    return peer_port;
  }

  std::uint8_t state() const {
    if (listens_) {
      return TCP_LISTEN;
    }
    if (!end_ || end_->failed() || (end_->ended() && writing_shut_)) {
      return TCP_CLOSE;
    }
    if (!end_->connected()) {
      return TCP_SYN_SENT;
    }
    if (writing_shut_) {
      return end_->all_acknowledged() ? TCP_FIN_WAIT2 : TCP_FIN_WAIT1;
    }
    return end_->ended() ? TCP_CLOSE_WAIT : TCP_ESTABLISHED;
  }

  std::shared_ptr<TcpSocket> take_caller() {
    auto accepted = std::make_shared<TcpSocket>(kernel_, family_);
    accepted->options_ = options_;
    accepted->take(listener_->take());
    return accepted;
  }

  void take(simnet::TcpEndPtr end) {
    end_ = std::move(end);
    end_->watch(this);
    local_ = Place::of(end_->local);
    options_changed();
  }

  long outcome_of_call() {
    if (is_redialing() || (!end_->connected() && !end_->failed())) {
      return -EALREADY;
    }
    calling_ = false;
    if (!end_->failed()) {
      return 0;
    }
    const int error = take_error();
    std::exchange(end_, nullptr)->watch(nullptr);
    return error != 0 ? -error : -ECONNABORTED;
  }

  int number_of(simnet::error_code error) const {
    return error.value() == ECONNRESET && !end_->connected() ? ECONNREFUSED : error.value();
  }
  int take_error() override { return end_ && !is_redialing() ? number_of(end_->take_error()) : 0; }

  void port_changed(bool only_room) override {
    if (redialer_) {
      redialer_->look_soon();
      return;
    }
    if (only_room) {
      if (tunnel_) {
        tunnel_->flush(*end_);
      }
      if (waits_for_room_ && end_->writable()) {
        waits_for_room_ = false;
        announce(POLLOUT);
      }
      return;
    }
    const bool new_state = end_ && (end_->ended() || end_->available() == 0);
    options_changed();
    announce(new_state ? kAnyEvent : POLLIN);
  }

  // Also when the peer has been heard.
  void options_changed() override {
    if (!end_) {
      return;
    }
    const std::chrono::milliseconds timeout(option(IPPROTO_TCP, TCP_USER_TIMEOUT));
    end_->set_user_timeout(timeout.count() > 0 ? timeout
                           : end_->connected() ? kGivesUpSending
                                               : kGivesUpCalling);
    end_->set_send_limit(static_cast<std::size_t>(option(SOL_SOCKET, SO_SNDBUF, kSocketBuffer)));
    probed_ = false;
    silence_.set(option(SOL_SOCKET, SO_KEEPALIVE) == 0 || end_->failed()
                     ? kNever
                     : kernel_.machine.after(seconds(option(IPPROTO_TCP, TCP_KEEPIDLE))));
  }

  void keep_alive() {
    if (!end_) {
      return;
    }
    if (end_->all_acknowledged() && !probed_) {
      probed_ = true;
      end_->probe();
      silence_.set(kernel_.machine.after(seconds(option(IPPROTO_TCP, TCP_KEEPINTVL)) *
                                         option(IPPROTO_TCP, TCP_KEEPCNT)));
    } else if (probed_ && !end_->all_acknowledged()) {
      end_->drop(boost::asio::error::timed_out);
    } else {
      options_changed();
    }
  }

  // The side that ends a connection first keeps its port.
  void note_time_wait() {
    if (end_->connected() && !end_->ended() && host().tcp().powered()) {
      auto& closed = host().tcp().lingering()[local_.port];
      closed.until = kernel_.machine.now() + kTimeWait;
      closed.exclusive_until = reuses() ? closed.exclusive_until : closed.until;
    }
  }

  simnet::TcpEndPtr end_;
  std::optional<TunnelEnd> tunnel_;
  std::optional<Redialer> redialer_;
  std::shared_ptr<simnet::TcpListener> listener_;
  simnet::Fifo<std::shared_ptr<TcpSocket>> earlier_callers_;
  std::size_t backlog_ = 0;  // one more than listen(2) was given
  Timer silence_;
  bool calling_ = false;  // connect() has not told the outcome yet
  bool waits_for_room_ = false;
  bool probed_ = false;
  bool has_written_ = false;
  std::string local_answer_;  // Opening::to_guest, as far as it is unread
};

}  // namespace

std::shared_ptr<Socket> make_tcp_socket(Kernel& kernel, int family) {
  return std::make_shared<TcpSocket>(kernel, family);
}

}  // namespace guests::kernel
