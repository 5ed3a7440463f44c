// Measures for `tests/bench/real/run`: what the disk and a bare Beast server can do, and clients
// that load either that server or a real lottery. Everything here is plain Asio on real sockets.
//
//   bench_real fsync FOLDER                       synced writes per second
//   bench_real beast PORT TEXT                    a server that gives TEXT to everybody: by GET,
//   and
//                                                 once a second over each WebSocket
//   bench_real get PORT TARGET CLIENTS SECONDS    requests per second, and how long they take
//   bench_real listen PORT CLIENTS TOPIC KIND COOKIE
//                                                 until each client has got a message of that kind:
//                                                 prints the milliseconds from the first to the
//                                                 last one, and when the last one got it (Unix
//                                                 time, us)
#include <fcntl.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <boost/asio.hpp>
#include <boost/beast.hpp>
#include <chrono>
#include <cstdio>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace {

namespace asio = boost::asio;
namespace beast = boost::beast;
namespace http = beast::http;
using asio::ip::tcp;
using boost::system::error_code;
using Clock = std::chrono::steady_clock;
using Strings = std::vector<std::string>;

constexpr auto kTuple = asio::as_tuple(asio::use_awaitable);

double seconds_since(Clock::time_point begin) {
  return std::chrono::duration<double>(Clock::now() - begin).count();
}

tcp::endpoint at(const std::string& port) {
  return {asio::ip::address_v4::loopback(), static_cast<std::uint16_t>(std::stoi(port))};
}

int measure_fsync(const std::string& folder) {
  const std::string path = folder + "/fsync";
  const int file = ::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC, 0600);
  const std::string page(4096, 'x');
  int count = 0;
  const Clock::time_point begin = Clock::now();
  while (file >= 0 && seconds_since(begin) < 2) {
    if (::write(file, page.data(), page.size()) < 0 || ::fdatasync(file) != 0) {
      break;
    }
    ++count;
  }
  std::printf("%.0f\n", count / seconds_since(begin));
  ::close(file);
  ::unlink(path.c_str());
  return 0;
}

using Socket = beast::websocket::stream<tcp::socket>;

// A server as small as Beast allows.
class Bare {
 public:
  Bare(asio::io_context& io, const std::string& port, std::string text)
      : acceptor_(io, at(port)), text_(std::move(text)) {
    asio::co_spawn(io, accept(), asio::detached);
    asio::co_spawn(io, broadcast(), asio::detached);
  }

 private:
  asio::awaitable<void> accept() {
    for (;;) {
      auto [error, socket] = co_await acceptor_.async_accept(kTuple);
      if (!error) {
        socket.set_option(tcp::no_delay(true));
        asio::co_spawn(acceptor_.get_executor(), serve(std::move(socket)), asio::detached);
      }
    }
  }

  asio::awaitable<void> serve(tcp::socket socket) {
    beast::flat_buffer buffer;
    for (;;) {
      http::request<http::string_body> request;
      const auto [error, size] = co_await http::async_read(socket, buffer, request, kTuple);
      if (error) {
        co_return;
      }
      if (beast::websocket::is_upgrade(request)) {
        auto live = std::make_shared<Socket>(std::move(socket));
        if (const auto [refused] = co_await live->async_accept(request, kTuple); !refused) {
          live_.push_back(live);
          latest_ = Clock::now();
        }
        co_return;
      }
      http::response<http::string_body> response{http::status::ok, request.version()};
      response.set(http::field::content_type, "application/json");
      response.keep_alive(true);
      response.body() = text_;
      response.prepare_payload();
      const auto [failed, written] = co_await http::async_write(socket, response, kTuple);
      if (failed) {
        co_return;
      }
    }
  }

  asio::awaitable<void> broadcast() {
    asio::steady_timer timer(acceptor_.get_executor());
    for (;;) {
      timer.expires_after(std::chrono::seconds(1));
      co_await timer.async_wait(kTuple);
      if (seconds_since(latest_) < 1) {
        continue;  // more clients are coming
      }
      for (const auto& socket : live_) {
        asio::co_spawn(acceptor_.get_executor(), send(socket), asio::detached);
      }
    }
  }

  asio::awaitable<void> send(std::shared_ptr<Socket> socket) {
    co_await socket->async_write(asio::buffer(text_), kTuple);
  }

  tcp::acceptor acceptor_;
  const std::string text_;
  std::vector<std::shared_ptr<Socket>> live_;
  Clock::time_point latest_{};  // when the newest of them came
};

asio::awaitable<void> get_again_and_again(std::string port, std::string target,
                                          Clock::time_point until, std::vector<double>* took_ms) {
  tcp::socket socket(co_await asio::this_coro::executor);
  co_await socket.async_connect(at(port), asio::use_awaitable);
  socket.set_option(tcp::no_delay(true));
  beast::flat_buffer buffer;
  http::request<http::empty_body> request{http::verb::get, target, 11};
  request.set(http::field::host, "127.0.0.1:" + port);
  while (Clock::now() < until) {
    const Clock::time_point begin = Clock::now();
    co_await http::async_write(socket, request, asio::use_awaitable);
    http::response<http::string_body> response;
    co_await http::async_read(socket, buffer, response, asio::use_awaitable);
    if (response.result_int() != 200) {
      throw std::runtime_error(target + " gave status " + std::to_string(response.result_int()));
    }
    took_ms->push_back(seconds_since(begin) * 1000);
  }
}

// When the clients have got the message.
struct Heard {
  std::size_t wanted = 0;
  std::vector<Clock::time_point> at;
  std::size_t connected = 0;
};

// A browser with the page open. Frames of clients are masked; a mask of zeros changes nothing.
asio::awaitable<void> listen(std::string port, std::string topic, std::string kind,
                             std::string cookie, Heard* heard) {
  tcp::socket socket(co_await asio::this_coro::executor);
  co_await socket.async_connect(at(port), asio::use_awaitable);
  const std::string hello = "GET /v1/live HTTP/1.1\r\nHost: 127.0.0.1:" + port +
                            "\r\nCookie: " + cookie +
                            "\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                            "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n"
                            "Sec-WebSocket-Version: 13\r\n\r\n";
  co_await asio::async_write(socket, asio::buffer(hello), asio::use_awaitable);
  std::string text;
  co_await asio::async_read_until(socket, asio::dynamic_buffer(text), "\r\n\r\n",
                                  asio::use_awaitable);
  if (!text.starts_with("HTTP/1.1 101")) {
    throw std::runtime_error("no WebSocket: " + text.substr(0, text.find('\r')));
  }
  const std::string wish = R"({"topics":[{"topic":")" + topic + R"(","epoch":"","offset":0}]})";
  std::string frame{'\x81', static_cast<char>(0x80 | wish.size())};
  frame += std::string(4, '\0') + wish;
  co_await asio::async_write(socket, asio::buffer(frame), asio::use_awaitable);
  ++heard->connected;
  text.erase(0, text.find("\r\n\r\n") + 4);
  while (text.find(kind) == std::string::npos) {
    text.erase(0, text.size() - std::min(text.size(), kind.size()));
    char more[2048];
    const std::size_t size =
        co_await socket.async_read_some(asio::buffer(more), asio::use_awaitable);
    text.append(more, size);
    // The server closes a connection that ignores its pings. Other frames may follow in one read.
    if (text.find(std::string("\x89\0", 2)) != std::string::npos) {
      co_await asio::async_write(socket, asio::buffer("\x8a\x80\0\0\0\0", 6), asio::use_awaitable);
    }
  }
  heard->at.push_back(Clock::now());
  if (heard->at.size() == heard->wanted) {
    const auto [first, last] = std::ranges::minmax(heard->at);
    const auto wall = std::chrono::system_clock::now().time_since_epoch();
    std::printf("%.0f %lld\n", std::chrono::duration<double, std::milli>(last - first).count(),
                static_cast<long long>(
                    std::chrono::duration_cast<std::chrono::microseconds>(wall).count()));
    std::exit(0);
  }
  asio::steady_timer for_ever(socket.get_executor(), Clock::time_point::max());
  co_await for_ever.async_wait(asio::use_awaitable);
}

void rethrow(std::exception_ptr problem) {
  if (problem) {
    std::rethrow_exception(problem);
  }
}

int load(const Strings& words) {
  asio::io_context io(1);
  const std::string& port = words[1];
  if (words[0] == "get") {
    std::vector<double> took_ms;
    const Clock::time_point begin = Clock::now();
    const auto until = begin + std::chrono::seconds(std::stoi(words[4]));
    for (int i = 0; i < std::stoi(words[3]); ++i) {
      asio::co_spawn(io, get_again_and_again(port, words[2], until, &took_ms), rethrow);
    }
    io.run();
    const double seconds = seconds_since(begin);
    std::ranges::sort(took_ms);
    std::printf("%.0f %.2f %.2f\n", static_cast<double>(took_ms.size()) / seconds,
                took_ms[took_ms.size() / 2], took_ms[took_ms.size() * 99 / 100]);
    return 0;
  }
  Heard heard;
  heard.wanted = static_cast<std::size_t>(std::stoi(words[2]));
  asio::steady_timer pause(io);
  for (std::size_t i = 0; i < heard.wanted; ++i) {
    asio::co_spawn(io, listen(port, words[3], words[4], words[5], &heard), rethrow);
    while (heard.connected + 100 < i) {  // a hundred at a time
      io.run_one();
    }
  }
  while (heard.connected < heard.wanted) {
    io.run_one();
  }
  std::fprintf(stderr, "connected\n");
  io.run();
  return 0;
}

}  // namespace

int main(int argc, char** argv) {
  const Strings words(argv + 1, argv + argc);
  rlimit files{};
  ::getrlimit(RLIMIT_NOFILE, &files);
  files.rlim_cur = files.rlim_max;
  ::setrlimit(RLIMIT_NOFILE, &files);
  try {
    if (words.size() == 2 && words[0] == "fsync") {
      return measure_fsync(words[1]);
    }
    if (words.size() == 3 && words[0] == "beast") {
      asio::io_context io(1);
      const Bare server(io, words[1], words[2]);
      io.run();
    }
    if ((words.size() == 5 && words[0] == "get") || (words.size() == 6 && words[0] == "listen")) {
      return load(words);
    }
  } catch (const std::exception& error) {
    std::fprintf(stderr, "bench_real: %s\n", error.what());
    return 1;
  }
  std::fprintf(stderr, "bench_real is called by tests/bench/real/run\n");
  return 2;
}
