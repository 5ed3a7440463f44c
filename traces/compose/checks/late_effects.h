// Keeps a run without faults going after its clients have ended, because a job may damage the rows
// minutes later. It says when the checks are to be evaluated again.
//
// As at the usual end of a run, a failure counts only if it lasts for `grace`, since another job
// may repair it. So it is enough to evaluate once a minute, and only after a change.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>

#include "simnet/world.h"

namespace compose {

// The member of `scenario.compose` that makes a run go on for so many seconds.
inline constexpr const char* kLingerMember = "linger_s";

class LateEffects {
 public:
  struct Times {
    simnet::Duration length;
    simnet::Duration grace;
    simnet::Time deadline;  // of the run
  };

  // Begins now. Calls `then` when it is over. Ownership: `world` outlives it.
  LateEffects(simnet::World& world, const Times& times, std::function<void()> then);
  LateEffects(const LateEffects&) = delete;
  LateEffects& operator=(const LateEffects&) = delete;
  ~LateEffects() = default;

  // Call it before each event. `changes`: grows with each commit. `passes` evaluates the checks.
  // Returns true once, if they have failed for good.
  bool update(std::uint64_t changes, const std::function<bool()>& passes);
  // How long it has lasted, if the limit of events has ended it early.
  const std::optional<simnet::Duration>& cut_short_after() const { return cut_short_after_; }

 private:
  void tick();

  simnet::World& world_;
  const Times times_;
  const std::function<void()> then_;
  const simnet::Time began_;
  const std::uint64_t events_before_;
  simnet::Time evaluated_at_;
  std::optional<std::uint64_t> evaluated_changes_;
  std::optional<simnet::Time> fails_since_;
  std::optional<simnet::Duration> cut_short_after_;
  bool is_over_ = false;
};

}  // namespace compose
