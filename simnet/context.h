// The execution context of one incarnation of a host. It derives from io_context, which is never
// run, because Asio's own services would start a thread on a bare execution_context (Beast's
// WebSocket stream makes a steady_timer). When the incarnation ends, all tasks that are listed here
// are destroyed, and whatever is posted during that destruction is dropped.
#pragma once

#include <boost/asio/io_context.hpp>
#include <memory>
#include <vector>

#include "simnet/task.h"

namespace simnet {

class Host;

class HostContext : public boost::asio::io_context {
 public:
  explicit HostContext(Host& host) : host_(host) {}
  ~HostContext();

  Host& host() const { return host_; }
  bool alive() const { return alive_; }
  // True while a task of this context is on the stack.
  bool running() const { return running_; }
  void set_running(bool running) { running_ = running; }

  // Queues `task` for `at`. Drops it if the incarnation is over.
  void schedule(Time at, std::unique_ptr<Task> task);
  void post(std::unique_ptr<Task> task);
  // Completes a pending operation. If an event of the world caused this (for example, a packet
  // arrived), the handler runs as part of that event. Otherwise it runs as an event of its own at
  // the present time.
  void finish(std::unique_ptr<Task> task);
  // Lists a task that is not in the event queue yet (for example, a pending read), so that it is
  // destroyed when the incarnation ends.
  void adopt(Task& task) {
    if (alive_) {
      task.link(this, tasks_);
    } else {
      task.spend();
    }
  }

  // Those that are queued or wait for something, in no particular order.
  const std::vector<Task*>& tasks() const { return tasks_; }

  // Ends the incarnation. Idempotent.
  void shut_down();

 private:
  Host& host_;
  std::vector<Task*> tasks_;
  bool alive_ = true;
  bool running_ = false;
};

// Returns `context` as the context of a simulated host. Errors: std::logic_error if it belongs to
// none that is up.
HostContext& context_of(const boost::asio::execution_context& context);

}  // namespace simnet
