// Lets a worker have its job done by a fork of another process, such as one that holds a snapshot.
// To the worker's parent that fork is like a child of the worker: HangWatch sees it, it ends with
// the worker, and if it dies, the worker dies in the same way, with its output.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "properties/engine/processes/channel.h"

namespace traces {

// Each function runs in a new fork of the server.
struct ForkWork {
  // For a ServedJob, whose messages `asker` carries.
  std::function<void(const Channel& asker)> job;
  // For ask_for_server(). It must end soon after `requests` is hung up.
  std::function<void(const std::string& text, const Channel& requests)> server;
};

// Returns when `requests` is hung up and all forks have ended, so that their processor time counts
// for this process.
void serve_forks(const Channel& requests, const ForkWork& work);

// Makes a fork of `server` a further server, which takes `requests`. REQUIRES: `text` is not empty.
void ask_for_server(const Channel& server, const std::string& text, const Channel& requests);

class ServedJob {
 public:
  // Waits until the fork exists, or the server has ended.
  explicit ServedJob(const Channel& server);
  ~ServedJob();
  ServedJob(const ServedJob&) = delete;
  ServedJob& operator=(const ServedJob&) = delete;

  void send(std::string_view message) const { channel_.send(message); }
  // Null: there is no fork, or it has ended with exit code 0. Any other end ends this process.
  std::optional<std::string> receive(Channel* end = nullptr) const;

 private:
  Channel channel_;
  int pidfd_ = -1;
};

}  // namespace traces
