#include "traces/compose/checks/late_effects.h"

#include <algorithm>
#include <utility>

namespace compose {
namespace {

constexpr simnet::Duration kBetweenEvaluations = std::chrono::minutes(1);
// Counted in events, so that a trace ends at the same moment on every machine.
constexpr std::uint64_t kMostEvents = 1'000'000;

}  // namespace

LateEffects::LateEffects(simnet::World& world, const Times& times, std::function<void()> then)
    : world_(world),
      times_(times),
      then_(std::move(then)),
      began_(world.now()),
      events_before_(world.digest().events()),
      evaluated_at_(began_) {
  tick();
}

// An idle system has no events of its own, before which update() would be called.
void LateEffects::tick() {
  if (is_over_) {
    then_();
  } else {
    world_.at(world_.now() + std::chrono::seconds(1), [this] { tick(); });
  }
}

bool LateEffects::update(std::uint64_t changes, const std::function<bool()>& passes) {
  if (is_over_) {
    return false;
  }
  const simnet::Time now = world_.now();
  evaluated_changes_ = evaluated_changes_.value_or(changes);
  const simnet::Time end = std::min(
      times_.deadline, fails_since_ ? *fails_since_ + times_.grace : began_ + times_.length);
  const bool is_cut_short =
      !fails_since_ && world_.digest().events() - events_before_ > kMostEvents;
  const bool is_last = now >= end || is_cut_short;
  if (!is_last && (evaluated_changes_ == changes || now < evaluated_at_ + kBetweenEvaluations)) {
    return false;
  }
  evaluated_at_ = now;
  evaluated_changes_ = changes;
  if (passes()) {
    is_over_ = is_last && (!fails_since_ || now >= times_.deadline);
    if (is_over_ && now < began_ + times_.length) {
      cut_short_after_ = now - began_;
    }
    fails_since_.reset();
    return false;
  }
  is_over_ = now >= times_.deadline || (fails_since_ && is_last);
  fails_since_ = fails_since_.value_or(now);
  return is_over_;
}

}  // namespace compose
