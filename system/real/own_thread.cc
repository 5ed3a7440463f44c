#include "system/real/own_thread.h"

#include <exception>

namespace real {

void OwnThread::start() {
  thread_ = std::thread([this] {
    try {
      loop_.run();
    } catch (const std::exception& error) {
      failed_(error.what());
    }
  });
}

void OwnThread::stop() {
  loop_.stop();
  if (thread_.joinable()) {
    thread_.join();
  }
}

}  // namespace real
