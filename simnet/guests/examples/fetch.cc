// Connects, sends its other arguments as lines, and prints what comes until the other side closes
// the connection or says nothing for a second; with --patient, for three.
//
// usage: fetch [--patient] HOST PORT [LINE...]
#include <boost/asio.hpp>
#include <iostream>

using boost::asio::ip::tcp;

int main(int count, char** arguments) {
  const bool is_patient = std::string_view(arguments[1]) == "--patient";
  count -= is_patient ? 1 : 0;
  arguments += is_patient ? 1 : 0;
  boost::asio::io_context io;
  tcp::socket socket(io);
  boost::system::error_code error;
  const auto found = tcp::resolver(io).resolve(arguments[1], arguments[2], error);
  if (!error) {
    boost::asio::connect(socket, found, error);
  }
  std::string request;
  for (int i = 3; i < count; ++i) {
    request += std::string(arguments[i]) + "\r\n";
  }
  if (!error) {
    boost::asio::write(socket, boost::asio::buffer(request), error);
  }
  std::string answer;
  boost::asio::steady_timer silence(io);
  std::array<char, 1024> part{};
  std::function<void()> listen = [&] {
    silence.expires_after(std::chrono::seconds(is_patient ? 3 : 1));
    silence.async_wait([&](auto cancelled) {
      if (!cancelled) {
        socket.close();
      }
    });
    socket.async_read_some(boost::asio::buffer(part), [&](auto end, std::size_t bytes) {
      answer.append(part.data(), bytes);
      end ? static_cast<void>(silence.cancel()) : listen();
    });
  };
  if (!error) {
    listen();
    io.run();
  }
  std::cout << answer << std::endl;
}
