#include "simnet/guests/kernel/machine.h"

#include "simnet/guests/kernel/failure.h"
#include "simnet/guests/times.h"
#include "simnet/world.h"

namespace guests::kernel {

Duration length_of(const timespec& time) {
  constexpr time_t kLongest_s = 4'000'000'000;
  require(time.tv_sec >= 0 && time.tv_nsec >= 0 && time.tv_nsec < 1'000'000'000, EINVAL);
  return duration_of({std::min(time.tv_sec, kLongest_s), time.tv_nsec});
}

Duration length_of(const timeval& time) {
  return length_of(
      timespec{time.tv_sec + time.tv_usec / 1'000'000, time.tv_usec % 1'000'000 * 1000});
}

timeval timeval_of(Duration length) {
  const timespec time = timespec_of(length);
  return {time.tv_sec, time.tv_nsec / 1000};
}

// The skew is less than a packet needs. Programs take an uptime of 0 for "never".
Machine::Machine(simnet::Host& host)
    : host_(host),
      wall_skew_(lasting_random("guest.wall") % 100'000),
      uptime_(std::chrono::seconds(1000) +
              Duration(lasting_random("guest.uptime") % 1'000'000'000'000)) {}

std::uint64_t Machine::lasting_random(std::string_view purpose) const {
  return host_.world().tape().draw_lasting(
      {simnet::Purpose(purpose), simnet::place_of(host_.label(), 0), 0, 0});
}

void Machine::note_abort(std::string what) const {
  host_.world().aborts().push_back({now(), name(), std::move(what)});
}

simnet::Disk& Machine::disk() const { return host_.disk(); }
const std::string& Machine::name() const { return host_.name(); }
Time Machine::now() const { return host_.world().now(); }
std::uint64_t Machine::random(std::string_view purpose) const { return host_.random(purpose); }

Duration Machine::read(clockid_t clock) const {
  const bool is_wall =
      clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI;
  return is_wall
             ? kWallEpoch + wall_skew_ + now().time_since_epoch() + host_.clock().wall_offset(now())
             : uptime_ + host_.clock().steady(now());
}

Time Machine::after(Duration length) const {
  return length <= Duration() ? now() + length
                              : host_.clock().when_steady(host_.clock().steady(now()) + length);
}

void Machine::fill_random(std::span<char> bytes) const {
  for (std::size_t done = 0; done < bytes.size(); done += sizeof(std::uint64_t)) {
    const std::uint64_t number = random("guest");
    std::memcpy(&bytes[done], &number, std::min(sizeof number, bytes.size() - done));
  }
}

void Machine::at(Time when, std::function<void()> work) const {
  auto task = std::make_unique<simnet::FunctionTask<decltype(work)>>(std::move(work));
  task->kind = when > now() ? simnet::EventKind::timer : simnet::EventKind::post;
  host_.context().schedule(std::max(when, now()), std::move(task));
}

void Timer::set(Time due) {
  due_ = due;
  if (due < looks_at_) {
    looks_at_ = due;
    machine_.at(due, [weak = std::weak_ptr(self_), due] {
      if (const auto self = weak.lock()) {
        (*self)->look(due);
      }
    });
  }
}

void Timer::look(Time planned) {
  if (planned != looks_at_) {
    return;
  }
  looks_at_ = kNever;
  if (due_ > machine_.now()) {
    set(due_);
  } else {
    due_ = kNever;
    ring_();
  }
}

void IntervalTimer::set(itimerspec setting, bool absolute, itimerspec* before) {
  const Duration value = length_of(setting.it_value);
  if (before != nullptr) {
    *before = this->setting();
  }
  interval_ = length_of(setting.it_interval);
  due_ = value == Duration() ? kNever
         : absolute          ? machine_.when(clock_, value)
                             : machine_.after(value);
  timer_.set(due_);
}

itimerspec IntervalTimer::setting() const {
  return {timespec_of(interval_),
          timespec_of(next() == kNever ? Duration() : next() - machine_.now())};
}

std::int64_t IntervalTimer::expirations() const {
  const Time now = machine_.now();
  return now < due_ ? 0 : interval_ == Duration() ? 1 : 1 + (now - due_) / interval_;
}

Time IntervalTimer::next() const {
  return expirations() > 0 && interval_ == Duration() ? kNever : due_ + expirations() * interval_;
}

std::int64_t IntervalTimer::take() {
  const std::int64_t count = expirations();
  due_ = next();
  timer_.set(due_);
  return count;
}

}  // namespace guests::kernel
