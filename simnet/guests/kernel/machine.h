// The host of a guest, as its kernel uses it: clocks, timers, chance.
#pragma once

#include <ctime>
#include <functional>
#include <memory>
#include <span>
#include <string>

#include "simnet/time.h"

namespace simnet {
class Disk;
class Host;
}  // namespace simnet

namespace guests::kernel {

using simnet::Duration;
using simnet::Time;

inline constexpr Time kNever = Time::max();
inline constexpr int kProcessors = 4;

// Cuts what is longer than any run. Errors: EINVAL.
Duration length_of(const timespec& time);
Duration length_of(const timeval& time);
timeval timeval_of(Duration length);

class Machine {
 public:
  explicit Machine(simnet::Host& host);

  simnet::Host& host() const { return host_; }
  simnet::Disk& disk() const;
  const std::string& name() const;
  std::uint32_t starts() const;  // of the host, with the present one
  Time now() const;
  // The time for the running guest: now(), and what its calls have cost since the world last moved.
  Time present() const;
  Duration read(clockid_t clock) const;  // at present()
  bool is_wall_frozen() const;
  // Keeps the host busy until so much more has passed on its clock.
  void spend(Duration length) const;
  // When so much has passed on the host's clock, which may drift.
  Time after(Duration length) const;
  Time when(clockid_t clock, Duration reading) const { return after(reading - read(clock)); }
  std::uint64_t random(std::string_view purpose) const;
  // The same in every start of the host.
  std::uint64_t lasting_random(std::string_view purpose) const;
  void fill_random(std::span<char> bytes) const;
  // A task of the host.
  void at(Time when, std::function<void()> work) const;
  // Counts it among World::aborts(), but the host goes on.
  void note_abort(std::string what) const;

 private:
  simnet::Host& host_;
  // No two hosts have the same clocks, from which programs seed their random numbers.
  const Duration wall_skew_;
  const Duration uptime_;
};

// Setting it to a later time costs no event.
class Timer {
 public:
  Timer(Machine machine, std::function<void()> ring) : machine_(machine), ring_(std::move(ring)) {}
  Timer(const Timer&) = delete;
  Timer& operator=(const Timer&) = delete;

  void set(Time due);

 private:
  void look(Time planned);

  const Machine machine_;
  const std::function<void()> ring_;
  const std::shared_ptr<Timer*> self_ = std::make_shared<Timer*>(this);
  Time due_ = kNever;
  Time looks_at_ = kNever;
};

// The timer behind timerfd_create(2), setitimer(2) and timer_create(2). It rings again only after
// take().
class IntervalTimer {
 public:
  // `processor_time`: it counts that instead of a clock, and must outlive it. May be null.
  IntervalTimer(Machine machine, clockid_t clock, std::function<void()> ring,
                const Duration* processor_time = nullptr)
      : machine_(machine),
        clock_(clock),
        processor_time_(processor_time),
        ring_(ring),
        timer_(machine, std::move(ring)) {}

  // `before` may be null.
  void set(itimerspec setting, bool absolute, itimerspec* before);
  itimerspec setting() const;
  std::int64_t expirations() const;
  std::int64_t take();
  // Whether it will ring although its process only waits.
  bool rings_by_itself() const { return processor_time_ == nullptr && next() != kNever; }
  void on_processor_time();  // call it when that has grown

 private:
  Time now() const;
  Time next() const;
  void set_due(Time due);

  const Machine machine_;
  const clockid_t clock_;
  const Duration* const processor_time_;
  const std::function<void()> ring_;
  Timer timer_;
  Time due_ = kNever;
  Duration interval_{};
};

}  // namespace guests::kernel
