// A connection of a plain client. Errors everywhere: Broken, also after three seconds of silence.
#pragma once

#include <netdb.h>
#include <sys/socket.h>
#include <unistd.h>

#include <string>

struct Broken {};

class Connection {
 public:
  Connection(const char* host, const char* port) : Connection() {
    addrinfo hints{};
    hints.ai_family = AF_INET;
    addrinfo* found = nullptr;
    require(getaddrinfo(host, port, &hints, &found) == 0);
    const int result = connect(socket_, found->ai_addr, found->ai_addrlen);
    freeaddrinfo(found);
    require(result == 0);
  }
  ~Connection() { close(socket_); }
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;

  static void require(bool condition) {
    if (!condition) {
      throw Broken();
    }
  }
  void write(const std::string& bytes) {
    require(send(socket_, bytes.data(), bytes.size(), MSG_NOSIGNAL) == std::ssize(bytes));
  }
  std::string read(std::size_t count) {
    std::string bytes(count, '\0');
    require(count == 0 || recv(socket_, bytes.data(), count, MSG_WAITALL) == std::ssize(bytes));
    return bytes;
  }
  // Without its end.
  std::string line() {
    std::string text;
    while (!text.ends_with("\r\n")) {
      text += read(1);
    }
    return text.substr(0, text.size() - 2);
  }
  std::string ask(const std::string& question) {
    write(question + "\r\n");
    return line();
  }

 private:
  Connection() : socket_(socket(AF_INET, SOCK_STREAM, 0)) {
    const timeval patience{3, 0};
    for (const int option : {SO_RCVTIMEO, SO_SNDTIMEO}) {
      setsockopt(socket_, SOL_SOCKET, option, &patience, sizeof patience);
    }
  }

  const int socket_;
};
