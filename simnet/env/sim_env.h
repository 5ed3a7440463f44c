// Implements env::Env for a service on a simulated host. A SimEnv belongs to a Host for the whole
// run; each incarnation of the host's process gets the same one.
//
// The steady clock is the host's, which follows virtual time. The wall clock shows kWallEpoch_s
// plus virtual time plus the offset of the host's clock, which faults cause by jumps, drifts and
// stops.
//
// - An emitted event is added to the digest and then passed to the observer, inside the task that
//   emitted it. Events of a process whose power was cut, or that is being destroyed, are dropped.
// - `tests/system/env/contract.h` tests what every Env promises. `SimEnv` passes it.
//
// Limits:
// - The steady clock never jumps or stops.
// - `env::sleep_for` overflows if it would end more than 292 years after the start of the run.
//
// Decisions:
// - A deadline that was cleared never fires, although Asio lets a wait succeed that was cancelled
//   too late. A flag that is shared with the handler prevents it.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "simnet/host.h"
#include "simnet/world.h"
#include "system/env/env.h"

namespace sim_env {

inline constexpr std::int64_t kWallEpoch_s = 1'767'225'600;  // 2026-01-01T00:00:00Z

// Called for each event when it is emitted, inside the task that emits it.
using Observer = std::function<void(simnet::Host&, const env::EventRef&)>;

class SimEnv final : public env::Env {
 public:
  SimEnv(simnet::Host& host, Observer observer) : host_(host), observer_(std::move(observer)) {}

  std::string_view host_name() const override { return host_.name(); }
  env::asio::any_io_executor executor() override { return host_.executor(); }
  env::Instant now() const override;
  env::WallTime wall_now() const override;
  std::unique_ptr<env::TimerBackend> make_timer() override;
  std::uint64_t random(std::string_view purpose) override { return host_.random(purpose); }
  env::awaitable<env::Result<env::Stream>> connect(env::Endpoint to,
                                                   env::Duration timeout) override;
  env::Result<std::unique_ptr<env::Listener>> listen(std::uint16_t port) override;
  env::DatabaseFile database_file(std::string_view name) override;
  std::int64_t setting(std::string_view name, std::int64_t otherwise) const override {
    return host_.setting(name, otherwise);
  }
  void fail_stop(std::string_view reason) override { host_.request_stop(std::string(reason)); }
  void on_terminate(std::function<void()> then) override { host_.on_terminate(std::move(then)); }
  void exit() override { host_.exit(); }

 protected:
  void emit_event(const env::EventRef& event) override;

 private:
  simnet::Host& host_;
  Observer observer_;
};

// Converts virtual time to microseconds since 1970, for a clock without offset.
std::int64_t unix_us(simnet::Time time);

}  // namespace sim_env
