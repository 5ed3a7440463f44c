#include "system/rpc/serve.h"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "system/probe/probe.h"

namespace rpc {
namespace {

// So that an accept that keeps failing (no file descriptors left) does not spin.
constexpr env::Duration kPauseAfterError = std::chrono::milliseconds(10);
constexpr env::Duration kLinger = std::chrono::seconds(1);

}  // namespace

Server::Server(env::Env& env) : env_(env), connections_(env) {}

void Server::listen(std::shared_ptr<Server> server, std::uint16_t port, StreamHandler handler) {
  env::Env& env = server->env_;
  auto listener = env.listen(port);
  if (!listener) {
    env.fail_stop("cannot listen on port " + std::to_string(port));
    return;
  }
  server->listener_ = std::move(*listener);
  env::spawn(env, accept_loop(std::move(server), std::move(handler)));
}

env::awaitable<void> Server::accept_loop(std::shared_ptr<Server> server, StreamHandler handler) {
  while (server->open_) {
    env::Result<env::Stream> stream = co_await server->listener_->accept();
    if (stream) {
      server->connections_.spawn(handler(std::move(*stream)));
    } else if (server->open_) {
      probe::hit<"rpc.accept_failed">();
      co_await env::sleep_for(server->env_, kPauseAfterError);
    }
  }
}

env::awaitable<bool> Server::drain(env::Instant deadline) {
  open_ = false;
  listener_.reset();
  for (const Idle* idle : idle_) {
    if (!idle->is_stranger) {
      idle->stream.cancel();
    }
  }
  if (std::ranges::any_of(idle_, &Idle::is_stranger)) {
    co_await connections_.join(std::min(deadline, env_.now() + kLinger));
    for (const Idle* idle : idle_) {
      idle->stream.cancel();
    }
  }
  const bool ended = co_await connections_.join(deadline);
  probe::hit_if<"rpc.drained">(ended);
  if (!ended) {
    probe::hit<"rpc.drain_cut_off">();
    connections_.cancel();
  }
  co_return ended;
}

env::Duration patience(const Server& server, env::Duration usual) {
  return server.open() ? usual : std::min(usual, kLinger);
}

ServerPtr serve_streams(env::Env& env, std::uint16_t port, StreamHandler handler) {
  auto server = std::make_shared<Server>(env);
  Server::listen(server, port, std::move(handler));
  return server;
}

env::awaitable<void> linger(env::Env& env, env::Stream& stream) {
  stream.shutdown_send();
  stream.expires_at(env.now() + kLinger);
  std::array<char, 1024> rest{};
  for (bool open = true; open;) {
    const auto [error, count] =
        co_await stream.async_read_some(env::asio::buffer(rest), env::use_tuple);
    open = !error;
  }
}

}  // namespace rpc
