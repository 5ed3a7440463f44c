// Implements env::Env for a service on a real machine: sockets, files, the clocks and the random
// numbers of the operating system.
//
// A service runs on one thread, that of its io_context, which others may share. Ownership: the
// Network, the io_context and what the options point to outlive the RealEnv, which outlives its
// service.
//
// Limits:
// - A timer waits by the machine's steady clock. Nothing here corrects a wrong wall clock.
// - Names of other machines are looked up when a connection is opened; only the first address is
//   tried.
//
// Decisions:
// - One contract suite for all worlds (`tests/system/env/contract.h`): what the simulation promises
//   to a service holds here as well, within a process and between processes.
// - Services of one process are joined by socket pairs, not by ports: no other program can reach
//   the ledger.
// - One address for each server. The caller says in the TLS handshake which of its ports it wants
//   (ALPN, RFC 7301), so a firewall needs one rule.
#pragma once

#include <boost/asio/io_context.hpp>
#include <functional>
#include <map>
#include <string>

#include "system/env/env.h"
#include "system/real/network.h"

namespace real {

struct RealOptions {
  std::string name;    // of the host
  std::string folder;  // exists; holds the databases of the host
  // Called for each event when it is emitted, on the service's thread. May be empty.
  std::function<void(std::string_view host, const env::EventRef&)> observer;
  // The process must end because of `reason`; empty: it was asked to and has finished its work. The
  // function must see to it that no further task of the service runs. Called on its thread.
  std::function<void(std::string_view reason)> end;
};

class RealEnv final : public env::Env {
 public:
  RealEnv(env::asio::io_context& io, Network& network, RealOptions options);

  std::string_view host_name() const override { return options_.name; }
  env::asio::any_io_executor executor() override { return io_.get_executor(); }
  env::Instant now() const override;
  env::WallTime wall_now() const override;
  std::unique_ptr<env::TimerBackend> make_timer() override;
  std::uint64_t random(std::string_view purpose) override;
  env::awaitable<env::Result<env::Stream>> connect(env::Endpoint to,
                                                   env::Duration timeout) override;
  env::Result<std::unique_ptr<env::Listener>> listen(std::uint16_t port) override;
  env::DatabaseFile database_file(std::string_view name) override;
  std::int64_t setting(std::string_view name, std::int64_t otherwise) const override;
  void fail_stop(std::string_view reason) override { options_.end(reason); }
  void on_terminate(std::function<void()> then) override { on_terminate_ = std::move(then); }
  void exit() override { options_.end({}); }

  // An operator changes a setting while the service runs.
  void set(const std::string& name, std::int64_t value) { settings_[name] = value; }
  // Asks the service to finish its work and to end (SIGTERM).
  void terminate();

 protected:
  void emit_event(const env::EventRef& event) override;

 private:
  env::asio::io_context& io_;
  Network& network_;
  const RealOptions options_;
  std::map<std::string, std::int64_t, std::less<>> settings_;
  std::function<void()> on_terminate_;
};

}  // namespace real
