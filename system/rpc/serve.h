// A listening port and its connections, which end together.
//
// The clients of HTTP and of frames send how long they wait for the answer, and the servers hand
// that to the handler as a deadline.
//
// After an error of a call nobody knows whether the server acted, unless nothing was sent. Callers
// need an idempotency key; `system/traffic` decides whom to ask next.
#pragma once

#include <cstdint>
#include <functional>
#include <list>
#include <memory>

#include "system/env/task_group.h"

namespace rpc {

// Serves one connection until it ends.
using StreamHandler = std::function<env::awaitable<void>(env::Stream)>;

class Server {
 public:
  explicit Server(env::Env& env);

  // Takes connections until drain(). A failed listen ends the process (fail_stop).
  static void listen(std::shared_ptr<Server> server, std::uint16_t port, StreamHandler handler);

  // Takes no more connections and closes those that wait for their next request; requests that have
  // arrived are still answered. True when all connections have ended, false when the deadline came
  // first; then the rest is cancelled.
  env::awaitable<bool> drain(env::Instant deadline);

  // Connections with a request that is being worked on.
  std::size_t busy() const { return busy_; }
  class Busy {
   public:
    explicit Busy(Server& server) : server_(server) { ++server_.busy_; }
    ~Busy() { --server_.busy_; }
    Busy(const Busy&) = delete;
    Busy& operator=(const Busy&) = delete;

   private:
    Server& server_;
  };

  // False from drain() on: a connection ends after the answer that it is working on.
  bool open() const { return open_; }

  // While this lives, the connection waits for its next request, and drain() ends the wait. A
  // stranger gets a second, because a request may be on its way that nobody would repeat.
  class Idle {
   public:
    Idle(Server& server, env::Stream& waiting, bool is_of_stranger = false)
        : stream(waiting),
          is_stranger(is_of_stranger),
          server_(server),
          place_(server.idle_.insert(server.idle_.end(), this)) {}
    ~Idle() { server_.idle_.erase(place_); }
    Idle(const Idle&) = delete;
    Idle& operator=(const Idle&) = delete;

    env::Stream& stream;
    const bool is_stranger;

   private:
    Server& server_;
    const std::list<const Idle*>::iterator place_;
  };

 private:
  static env::awaitable<void> accept_loop(std::shared_ptr<Server> server, StreamHandler handler);

  env::Env& env_;
  env::TaskGroup connections_;
  std::unique_ptr<env::Listener> listener_;
  std::list<const Idle*> idle_;
  std::size_t busy_ = 0;
  bool open_ = true;
};
// A server lives as long as somebody holds it or its port is open. A caller that never stops the
// server need not keep the pointer.
using ServerPtr = std::shared_ptr<Server>;

// How long a connection may wait for its next request. That is not long when the server is ending,
// but a request that was on its way when the connection was accepted is still read.
env::Duration patience(const Server& server, env::Duration usual);

// Starts a server whose handler does not need to know whether the server is open.
ServerPtr serve_streams(env::Env& env, std::uint16_t port, StreamHandler handler);

// Closes the sending side, and waits at most a second until the peer has closed. Without it, the
// end of the process could overtake the last answer on its way.
env::awaitable<void> linger(env::Env& env, env::Stream& stream);

}  // namespace rpc
