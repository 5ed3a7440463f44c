#include "simnet/guests/kernel/machine.h"

#include "simnet/guests/kernel/failure.h"
#include "simnet/guests/times.h"
#include "simnet/world.h"
#include "system/probe/invariant.h"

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

// The skew, and how far present() can be ahead, are together less than a packet needs. So no
// timestamp arrives from the future. Programs take an uptime of 0 for "never".
Machine::Machine(simnet::Host& host)
    : host_(host),
      wall_skew_(lasting_random("guest.wall") % 50'000),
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
std::uint32_t Machine::starts() const { return host_.incarnation(); }
Time Machine::now() const { return host_.world().now(); }
std::uint64_t Machine::random(std::string_view purpose) const { return host_.random(purpose); }

Time Machine::present() const { return std::max(now(), host_.busy_until()); }

Duration Machine::read(clockid_t clock) const {
  const Time time = present();
  const bool is_wall =
      clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI;
  return is_wall ? host_.world().date() + wall_skew_ + time.time_since_epoch() +
                       host_.clock().wall_offset(time)
                 : uptime_ + host_.clock().steady(time);
}

bool Machine::is_wall_frozen() const {
  constexpr Duration kWhile = std::chrono::milliseconds(1);
  return host_.clock().wall_offset(now()) - host_.clock().wall_offset(now() + kWhile) == kWhile;
}

void Machine::spend(Duration length) const {
  if (length > Duration()) {
    host_.spend(after(length) - present());
  }
}

Time Machine::after(Duration length) const {
  return length <= Duration() ? now() + length
                              : host_.clock().when_steady(host_.clock().steady(present()) + length);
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
  if (value == Duration()) {
    set_due(kNever);
  } else if (processor_time_ != nullptr) {
    set_due(absolute ? Time(value) : now() + value);
  } else {
    set_due(absolute ? machine_.when(clock_, value) : machine_.after(value));
  }
}

void IntervalTimer::set_due(Time due) {
  due_ = due;
  if (processor_time_ == nullptr) {
    timer_.set(due);
  }
}

Time IntervalTimer::now() const {
  return processor_time_ == nullptr ? machine_.present() : Time(*processor_time_);
}

void IntervalTimer::on_processor_time() {
  if (processor_time_ != nullptr && now() >= due_) {
    ring_();
    invariant(now() < due_, "whoever hears a timer takes its expirations");
  }
}

itimerspec IntervalTimer::setting() const {
  return {timespec_of(interval_), timespec_of(next() == kNever ? Duration() : next() - now())};
}

std::int64_t IntervalTimer::expirations() const {
  return now() < due_ ? 0 : interval_ == Duration() ? 1 : 1 + (now() - due_) / interval_;
}

Time IntervalTimer::next() const {
  return expirations() > 0 && interval_ == Duration() ? kNever : due_ + expirations() * interval_;
}

std::int64_t IntervalTimer::take() {
  const std::int64_t count = expirations();
  set_due(next());
  return count;
}

}  // namespace guests::kernel
