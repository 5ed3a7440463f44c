#include "system/real/socket_stream.h"

#include <netdb.h>
#include <sys/socket.h>

#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <type_traits>
#include <utility>

#include "system/real/tls.h"

namespace real {
namespace {

namespace asio = env::asio;

using Moment = std::chrono::steady_clock::time_point;

// What the pending operations need when the stream is gone before they complete.
template <class AnySocket>
struct State {
  State(AnySocket open, std::shared_ptr<void> visited)
      : visit(std::move(visited)), socket(std::move(open)), timer(socket.get_executor()) {}

  auto& plain() { return socket.lowest_layer(); }

  const std::shared_ptr<void> visit;
  AnySocket socket;
  asio::steady_timer timer;
  Moment wakes_at = Moment::max();  // the timer
  Moment deadline = Moment::max();
  bool late = false;  // the deadline has passed: the stream is over
};

// What the stream's user is told when the socket says `error`.
env::error_code told(env::error_code error, bool late) {
  if (error == asio::error::operation_aborted && late) {
    return asio::error::timed_out;
  }
  // The peer has closed the connection without a word of TLS. Nothing is taken for complete because
  // of that: frames and HTTP messages know their length.
  return error == asio::ssl::error::stream_truncated ? env::error_code(asio::error::eof) : error;
}

// Passes the result of the socket on.
template <class AnySocket>
auto completion(std::shared_ptr<State<AnySocket>> state, env::IoOperationPtr operation) {
  return [state = std::move(state), operation = std::move(operation)](env::error_code error,
                                                                      std::size_t bytes) {
    operation->complete(told(error, state->late), bytes);
  };
}

template <class AnySocket>
class SocketStream final : public env::StreamBackend {
 public:
  SocketStream(AnySocket socket, std::shared_ptr<void> visit)
      : state_(std::make_shared<State<AnySocket>>(std::move(socket), std::move(visit))) {}
  ~SocketStream() override {
    state_->deadline = Moment::max();
    state_->timer.cancel();
    env::error_code ignored;
    state_->plain().close(ignored);
  }
  SocketStream(const SocketStream&) = delete;
  SocketStream& operator=(const SocketStream&) = delete;

  asio::any_io_executor executor() override { return state_->socket.get_executor(); }

  void start_read(asio::mutable_buffer into, env::IoOperationPtr operation) override {
    if (!is_over(operation)) {
      state_->socket.async_read_some(into, completion(state_, std::move(operation)));
    }
  }
  void start_write(asio::const_buffer from, env::IoOperationPtr operation) override {
    if (!is_over(operation)) {
      state_->socket.async_write_some(from, completion(state_, std::move(operation)));
    }
  }
  void shutdown_send() override {
    env::error_code ignored;
    state_->plain().shutdown(asio::socket_base::shutdown_send, ignored);
  }
  void cancel() override {
    env::error_code ignored;
    state_->plain().cancel(ignored);
  }

  // Looks at what has arrived and leaves it there.
  bool peer_closed() const override {
    char byte = 0;
    const auto count = ::recv(state_->plain().native_handle(), &byte, 1, MSG_PEEK | MSG_DONTWAIT);
    return count == 0 || (count < 0 && errno != EAGAIN && errno != EINTR);
  }

  std::string peer_address() const override {
    sockaddr_storage end{};
    socklen_t size = sizeof end;
    char host[NI_MAXHOST] = "";
    // The other end of a socket pair has no address: it is a service of this process.
    const bool known = ::getpeername(state_->plain().native_handle(),
                                     reinterpret_cast<sockaddr*>(&end), &size) == 0 &&
                       end.ss_family != AF_UNIX &&
                       ::getnameinfo(reinterpret_cast<const sockaddr*>(&end), size, host,
                                     sizeof host, nullptr, 0, NI_NUMERICHOST) == 0;
    return known ? host : "";
  }

  std::string peer_name() const override {
    if constexpr (std::is_same_v<AnySocket, TlsSocket>) {
      return name_shown(state_->socket);
    }
    return {};
  }

  void expires_at(std::optional<env::Instant> deadline) override {
    State<AnySocket>& state = *state_;
    state.deadline = deadline ? Moment(deadline->time_since_epoch()) : Moment::max();
    if (state.deadline < state.wakes_at) {
      wait(state_);
    }
  }

 private:
  // A deadline mostly moves to a later time, or is lifted, before it is reached. The timer then
  // keeps the old one, and finds out when it wakes.
  static void wait(const std::shared_ptr<State<AnySocket>>& state) {
    state->wakes_at = state->deadline;
    state->timer.expires_at(state->deadline);
    state->timer.async_wait([state](const env::error_code& error) {
      // A wait that was cancelled has no effect, also when it had ended already.
      if (error || state->timer.expiry() != state->wakes_at) {
        return;
      }
      state->wakes_at = Moment::max();
      if (state->deadline == Moment::max()) {
        return;
      }
      if (state->deadline > std::chrono::steady_clock::now()) {
        wait(state);
        return;
      }
      state->late = true;
      env::error_code ignored;
      state->plain().cancel(ignored);
    });
  }

  // Completes the operation when the deadline has passed.
  bool is_over(env::IoOperationPtr& operation) {
    if (state_->late) {
      asio::post(executor(), [operation = std::move(operation)] {
        operation->complete(asio::error::timed_out, 0);
      });
      return true;
    }
    return false;
  }

  const std::shared_ptr<State<AnySocket>> state_;
};

}  // namespace

std::unique_ptr<env::StreamBackend> make_stream(Socket socket, std::shared_ptr<void> visit) {
  return std::make_unique<SocketStream<Socket>>(std::move(socket), std::move(visit));
}

std::unique_ptr<env::StreamBackend> make_stream(TlsSocket socket, std::shared_ptr<void> visit) {
  return std::make_unique<SocketStream<TlsSocket>>(std::move(socket), std::move(visit));
}

}  // namespace real
