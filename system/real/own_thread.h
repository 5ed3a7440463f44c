// An event loop on a thread of its own. A service that waits for its disk there holds up no other.
#pragma once

#include <boost/asio/executor_work_guard.hpp>
#include <functional>
#include <string>
#include <thread>

#include "system/real/loop.h"

namespace real {

class OwnThread {
 public:
  // `failed`: called on the thread, which then ends, when a task throws an exception.
  explicit OwnThread(std::function<void(const std::string& why)> failed)
      : failed_(std::move(failed)) {}
  ~OwnThread() { stop(); }
  OwnThread(const OwnThread&) = delete;
  OwnThread& operator=(const OwnThread&) = delete;

  // What is posted here before start() waits until then.
  Loop& loop() { return loop_; }
  void start();
  // Lets the task that runs finish, and no other. The loop can be used afterwards as if the thread
  // had never been.
  void stop();

 private:
  const std::function<void(const std::string& why)> failed_;
  Loop loop_;
  env::asio::executor_work_guard<Loop::executor_type> work_{loop_.get_executor()};
  std::thread thread_;
};

}  // namespace real
