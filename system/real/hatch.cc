#include "system/real/hatch.h"

#include <fcntl.h>
#include <sys/un.h>
#include <unistd.h>

#include <filesystem>
#include <utility>

#include "system/real/socket_stream.h"

namespace real {
namespace {

// The address of a socket has room for 107 bytes. A longer path is reached through a descriptor of
// its folder.
template <class Use>
env::error_code with_address(const std::filesystem::path& path, const Use& use) {
  constexpr std::size_t kLongest_bytes = sizeof sockaddr_un::sun_path - 1;
  const bool is_long = path.native().size() > kLongest_bytes;
  const int folder = is_long ? ::open(path.parent_path().c_str(), O_PATH | O_CLOEXEC) : -1;
  const std::string address =
      is_long ? "/proc/self/fd/" + std::to_string(folder) + "/" + path.filename().string()
              : path.string();
  env::error_code error = env::asio::error::name_too_long;
  if (address.size() <= kLongest_bytes) {
    use(env::asio::local::stream_protocol::endpoint(address), error);
  }
  if (folder >= 0) {
    ::close(folder);
  }
  return error;
}

}  // namespace

Hatch::Hatch(const env::asio::any_io_executor& executor, std::string path,
             std::function<void(int socket)> deliver)
    : path_(std::move(path)), deliver_(std::move(deliver)), acceptor_(executor), rest_(executor) {}

env::error_code Hatch::open() {
  ::unlink(path_.c_str());
  env::error_code error = with_address(path_, [this](const auto& address, env::error_code& failed) {
    acceptor_.open(Local(), failed);
    acceptor_.bind(address, failed);
  });
  if (!error) {
    acceptor_.listen(Local::acceptor::max_listen_connections, error);
  }
  if (!error) {
    take_next();
  }
  return error;
}

void Hatch::close() {
  env::error_code ignored;
  acceptor_.close(ignored);
  ::unlink(path_.c_str());
}

void Hatch::take_next() {
  acceptor_.async_accept([self = shared_from_this()](env::error_code error, Local::socket socket) {
    if (!self->acceptor_.is_open()) {
      return;
    }
    if (!error) {
      self->deliver_(socket.release());
    }
    self->rest_.expires_after(std::chrono::milliseconds(20));  // descriptors may be used up
    self->rest_.async_wait([self](env::error_code) { self->take_next(); });
  });
}

env::Result<std::unique_ptr<env::StreamBackend>> Hatch::knock(
    const env::asio::any_io_executor& executor, const std::string& path) {
  Local::socket socket(executor);
  if (const env::error_code error = with_address(
          path,
          [&](const auto& address, env::error_code& failed) { socket.connect(address, failed); })) {
    return error;
  }
  return make_stream(Socket(std::move(socket)));
}

}  // namespace real
