#include "simnet/guests/kernel/scheduler.h"

#include "simnet/guests/kernel/calls/calls.h"
#include "simnet/guests/kernel/memory/counter_ban.h"
#include "simnet/guests/times.h"
#include "simnet/host.h"
#include "system/probe/invariant.h"

namespace guests::kernel {
namespace {

// Computing takes no virtual time, but many calls in a row do. So a busy wait ends.
// A prime, so that time also passes between the two readings of a loop that compares them.
constexpr long kCallsPerPause = 997;
constexpr Duration kPauseAfterCalls = std::chrono::milliseconds(1);
constexpr long kCallsWithoutRest = 3'000'000;
// Waits for the disk add up to this before the clocks move on.
constexpr Duration kNoticeable = std::chrono::microseconds(100);
constexpr std::int64_t kChangesPerDelay = 4;
constexpr Duration kLongestDelay = std::chrono::microseconds(200);

}  // namespace

std::int64_t Scheduler::draw(std::int64_t bound) const {
  return static_cast<std::int64_t>(kernel_.machine.random("guest.threads") >> 1) % bound;
}

void Scheduler::start() {
  runs_ = true;
  draw_gaps();
  counters_.calls_until_pause = kCallsPerPause;
}

void Scheduler::draw_gaps() {
  longest_gap_ = std::int64_t{16} << draw(8);
  points_until_change_ = 1 + draw(longest_gap_);
  points_until_delay_ = 1 + draw(kChangesPerDelay * longest_gap_);
}

Duration Scheduler::time_stamp() {
  return latest_stamp_ =
             std::max(latest_stamp_ + Duration(1), kernel_.machine.read(CLOCK_MONOTONIC));
}

void Scheduler::add(Thread& thread) {
  threads_.push_back(&thread);
  can_run(thread);
}

void Scheduler::can_run(Thread& thread) {
  thread.priority = threads_.size() > 1 ? draw(INT32_MAX) : 0;
  run_soon();
}

void Scheduler::put_last(Thread& thread) {
  thread.priority = --lowest_;
  rivalled_ = true;
}

void Scheduler::run_soon() {
  rivalled_ = true;
  if (runs_ && !std::exchange(planned_, true)) {
    kernel_.machine.at(kernel_.machine.now(), [this] { run(); });
  }
}

Thread* Scheduler::next() const {
  Thread* best = nullptr;
  for (Thread* const thread : threads_) {
    if (thread->can_run() && (best == nullptr || thread->priority > best->priority)) {
      best = thread;
    }
  }
  return best;
}

bool Scheduler::is_held_up_by_a_fault() const {
  return std::ranges::any_of(kernel_.processes, &Process::pauses) ||
         std::ranges::any_of(threads_, &Thread::is_stalled);
}

bool Scheduler::must_pause() const {
  const simnet::Host& host = kernel_.machine.host();
  return host.dying() || host.busy_until() > kernel_.machine.now() + kNoticeable;
}

void Scheduler::run() {
  const Machine& machine = kernel_.machine;
  if (!runs_) {
    return;
  }
  invariant(running_ == nullptr, "one thread of a host runs at a time");
  counters_.is_wall_frozen = machine.is_wall_frozen();
  if (machine.now() > std::exchange(idle_since_, kNever)) {
    calls_without_rest_ = 0;
    counters_.calls_until_pause = kCallsPerPause;
  }
  while (runs_ && !must_pause() && (running_ = next()) != nullptr) {
    rivalled_ = false;
    running_->run();
    if (Thread& thread = *std::exchange(running_, nullptr); runs_ && thread.has_ended()) {
      kernel_.on_thread_ended(thread);
    }
  }
  lift_counter_ban();
  planned_ = false;
  if (!runs_) {
    kernel_.clear();
  } else if (next() != nullptr) {
    run_soon();
  } else {
    idle_since_ = std::max({machine.now(), delayed_until_, machine.host().busy_until()});
    kernel_.on_rest();
  }
}

// While no other thread can run, a change of priority need not interrupt the running one.
Counters& Scheduler::counters() {
  invariant(running_ != nullptr, "counters are for the thread that runs");
  counters_.wall = timespec_of(kernel_.machine.read(CLOCK_REALTIME));
  counters_.steady = timespec_of(kernel_.machine.read(CLOCK_MONOTONIC));
  counters_.readings = 0;
  const bool is_alone = std::ranges::count_if(threads_, &Thread::can_run) == 1;
  counters_.points_until_change = granted_points_ =
      threads_.size() == 1 ? INT32_MAX
      : is_alone           ? points_until_delay_
                           : std::min(points_until_delay_, points_until_change_);
  counters_.uncontested_descriptor = running_->process.uncontested_descriptor;
  return counters_;
}

// Sometimes the thread also stays away for a moment, so that it meets those that a packet or a
// timer wakes.
void Scheduler::count_points(Thread& thread) {
  const long points =
      1 + granted_points_ - std::clamp(counters_.points_until_change, 0L, granted_points_);
  if (threads_.size() == 1 || granted_points_ == INT32_MAX) {
    return;
  }
  if ((points_until_change_ -= points) <= 0) {
    points_until_change_ = 1 + draw(longest_gap_);
    put_last(thread);
  }
  if ((points_until_delay_ -= points) <= 0) {
    points_until_delay_ = 1 + draw(kChangesPerDelay * longest_gap_);
    put_last(thread);
    const Time until = kernel_.machine.now() + Duration(draw(kLongestDelay.count()));
    delayed_until_ = std::max(delayed_until_, until);
    while (thread.wait(until)) {
    }
  }
}

void Scheduler::wait_for_disk(Duration length) {
  running_->wait_unless_killed(kernel_.machine.now() + length, [] { return false; });
}

void Scheduler::count_readings(Process& process, long readings) {
  const Duration length(readings * Counters::kReading_ns);
  kernel_.machine.spend(length);
  process.processor_time += length;
}

void Scheduler::after_call(Thread& thread) {
  invariant(&thread == running_, "only the running thread makes calls");
  ++calls_;
  thread.process.processor_time += kPauseAfterCalls / kCallsPerPause;
  for (auto& [id, timer] : thread.process.timers) {
    timer.on_processor_time();
  }
  if (--counters_.calls_until_pause <= 0) {
    counters_.calls_until_pause = kCallsPerPause;
    kernel_.machine.host().spend(kPauseAfterCalls);
    put_last(thread);
    calls_without_rest_ += is_held_up_by_a_fault() ? 0 : kCallsPerPause;
    if (calls_without_rest_ >= kCallsWithoutRest) {
      kernel_.abort(thread, "it spins: " + std::to_string(kCallsWithoutRest) +
                                " calls of the system without waiting, the last one " +
                                Calls::name_of(thread.call));
    }
  }
  count_points(thread);
  if (rivalled_ || must_pause() || !thread.process.can_run()) {
    thread.yield();
  }
}

}  // namespace guests::kernel
