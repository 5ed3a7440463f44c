// A socket with a name in the file system, by which programs of this machine reach a service. The
// rights of its folder decide who may.
#pragma once

#include <boost/asio/local/stream_protocol.hpp>
#include <boost/asio/steady_timer.hpp>
#include <functional>
#include <memory>
#include <string>

#include "system/env/env.h"

namespace real {

class Hatch : public std::enable_shared_from_this<Hatch> {
 public:
  // `deliver` gets each connected socket, and owns it.
  Hatch(const env::asio::any_io_executor& executor, std::string path,
        std::function<void(int socket)> deliver);

  // Replaces what an earlier process has left at the path. Errors: those of the system.
  env::error_code open();
  void close();

  // The other side. Errors: those of the system.
  static env::Result<std::unique_ptr<env::StreamBackend>> knock(
      const env::asio::any_io_executor& executor, const std::string& path);

 private:
  using Local = env::asio::local::stream_protocol;

  void take_next();

  const std::string path_;
  const std::function<void(int socket)> deliver_;
  Local::acceptor acceptor_;
  env::asio::steady_timer rest_;
};

}  // namespace real
