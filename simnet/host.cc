#include "simnet/host.h"

#include <algorithm>
#include <utility>

#include "simnet/world.h"
#include "system/probe/invariant.h"

namespace simnet {
namespace {

constexpr std::uint64_t kDiskLost = 3;  // in the digest; StopKind has the values below

// For the choices of Disk::power_loss().
std::uint64_t draw_that_keeps_nothing(std::string_view purpose) {
  constexpr std::uint64_t kSecondOfFour = std::uint64_t{1} << 62;
  return purpose == "mood" ? kSecondOfFour : purpose == "cut_write" ? UINT64_MAX : 0;
}

}  // namespace

Host::Host(World& world, HostId id, HostOptions options)
    : world_(world),
      id_(id),
      label_(host_label(options.name)),
      udp_(*this),
      tcp_(*this),
      options_(std::move(options)) {}

Host::~Host() {
  stop(StopKind::process);
  drop_waiting();
  if (disk_ != nullptr) {
    world_.forget_disk(*this);
  }
}

Disk& Host::disk() {
  if (disk_ == nullptr) {
    disk_ = make_disk();
    if (!tcp_.powered()) {  // the machine is off, so the new disk is too
      disk_->power_loss([](std::string_view, std::uint64_t, std::uint64_t) { return 0; });
    }
  }
  return *disk_;
}

std::unique_ptr<Disk> Host::make_disk() {
  DiskHooks hooks;
  hooks.on_cost = [this](Duration cost) { spend(cost); };
  hooks.start_of_call = [this] { return std::max(busy_until_, world_.now()); };
  hooks.on_sync = [this](std::string_view, std::uint64_t hash) {
    world_.note(id_, EventKind::disk, hash);
  };
  hooks.on_power_cut = [this] {
    power_cut_ = true;
    tcp_.set_powered(false);
  };
  hooks.on_change = [this](std::string_view file) {
    if (world_.tap() != nullptr) {
      world_.tap()->on_file(world_.now(), id_, file);
    }
  };
  return std::make_unique<Disk>(DiskOptions{}, std::move(hooks));
}

// Linux's vm.dirty_writeback_centisecs and vm.dirty_expire_centisecs.
void Host::enable_write_back() {
  constexpr std::chrono::seconds kInterval(5);
  constexpr std::chrono::seconds kAge(30);
  world_.at(world_.now() + kInterval, [this, passes = static_cast<unsigned>(kAge / kInterval)] {
    write_back(passes);
    enable_write_back();
  });
}

void Host::write_back(unsigned passes) {
  if (before_write_back_) {
    before_write_back_();
  }
  if (disk_ != nullptr) {
    disk_->write_back(passes);
  }
}

void Host::boot() {
  down_until_ = world_.now();
  boot_at(world_.now());
}

void Host::boot_at(Time at) {
  down_until_ = std::max(down_until_, at);
  world_.at(at, EventKind::world, id_, 0, [this] {
    if (!up() && world_.now() >= down_until_ && !is_unsupported_) {
      start_process();
    }
  });
}

void Host::start_process() {
  invariant(!up(), "a host runs one process at a time");
  ++incarnation_;
  ++world_.statistics().boots;
  streams_.clear();
  stop_request_.reset();
  exiting_ = false;
  power_cut_ = false;
  busy_until_ = world_.now();
  tcp_.set_powered(true);
  world_.names().forget_cache(id_);
  if (disk_ != nullptr) {
    disk_->power_on();
  }
  if (world_.tap() != nullptr) {
    world_.tap()->on_process(world_.now(), id_, true);
  }
  context_ = std::make_unique<HostContext>(*this);
  post([this] { root_ = program_(*this); });
}

void Host::post(std::function<void()> work) {
  invariant(up(), "work is posted only to a process that runs");
  auto task = std::make_unique<FunctionTask<decltype(work)>>(std::move(work));
  task->host = id_;
  context_->post(std::move(task));
}

void Host::stop(StopKind kind) {
  const bool power = kind == StopKind::power;
  // A machine with power but without a process can still lose its page cache.
  if (!up() && !(power && has_power())) {
    return;
  }
  world_.note(id_, EventKind::crash, static_cast<std::uint64_t>(kind));
  ++(power                    ? world_.statistics().power_losses
     : kind == StopKind::exit ? world_.statistics().exits
                              : world_.statistics().process_crashes);
  if (const auto first = std::exchange(on_kill_, nullptr); first && !power) {
    first();
  }
  tcp_.reset(!power);
  udp_.reset();
  if (power) {
    lose_power();
  } else if (disk_ != nullptr) {
    disk_->process_crash();
  }
  if (up()) {
    end_process();
  }
}

void Host::lose_power() {
  tcp_.set_powered(false);
  if (disk_ == nullptr) {
    return;
  }
  const auto tell = [this](bool over) {
    if (world_.tap() != nullptr) {
      world_.tap()->on_power_loss(world_.now(), id_, *disk_, over);
    }
  };
  tell(false);
  disk_->power_loss([this](std::string_view purpose, std::uint64_t a, std::uint64_t b) {
    return loses_unsynced_
               ? draw_that_keeps_nothing(purpose)
               : world_.tape().draw({Purpose(purpose), place_of(label_, incarnation_), a, b});
  });
  tell(true);
}

void Host::end_process() {
  invariant(up(), "a process ends once");
  if (world_.tap() != nullptr) {
    world_.tap()->on_process(world_.now(), id_, false);
  }
  context_->shut_down();
  on_terminate_ = nullptr;
  on_resume_ = nullptr;
  before_write_back_ = nullptr;
  on_process_fault_ = nullptr;
  root_.reset();
  context_.reset();
  drop_waiting();
}

void Host::stop_until(StopKind kind, Time at) {
  stop(kind);
  boot_at(at);
}

void Host::terminate(Time at) {
  if (!up() || !on_terminate_) {
    stop_until(StopKind::exit, at);
    return;
  }
  down_until_ = std::max(down_until_, at);
  post([this] { on_terminate_(); });
  world_.at(at, EventKind::world, id_, 0, [this, at, asked = incarnation_] {
    if (up() && incarnation_ == asked && down_until_ >= at) {  // boot() has not called it off
      stop(StopKind::process);
    }
    boot_at(at);
  });
}

void Host::exit() {
  exiting_ = true;
  request_stop("");
}

void Host::lose_disk() {
  stop(StopKind::power);
  if (disk_ != nullptr) {
    world_.note(id_, EventKind::crash, kDiskLost);
    disk_->lose_everything();
  }
}

void Host::request_stop(std::string reason) {
  if (!stop_request_) {
    stop_request_ = std::move(reason);
  }
}

void Host::settle_task() {
  if (task_cost_ != Duration()) {
    spend(task_cost_);
  }
  if (power_cut_) {
    ++world_.statistics().power_cuts;
    stop_until(StopKind::power, world_.now() + restart_delay_);
  } else if (exiting_) {
    stop_until(StopKind::exit, std::max(world_.now(), down_until_));
  } else if (stop_request_) {
    ++world_.statistics().fail_stops;
    if (!stop_request_->empty()) {
      world_.fail_stops().push_back({world_.now(), name(), *stop_request_});
    }
    stop_until(StopKind::process, world_.now() + restart_delay_);
  }
}

void Host::aborted(std::string what) {
  world_.aborts().push_back({world_.now(), name(), std::move(what)});
  request_stop("");  // aborts() has the reason already
}

void Host::unsupported(std::string what) {
  world_.aborts().push_back({world_.now(), name(), std::move(what), true});
  is_unsupported_ = true;
  exit();
}

void Host::strike_process(ProcessFault fault, std::uint64_t choice) {
  if (on_process_fault_) {
    post([this, fault, choice] { on_process_fault_(fault, choice); });
  }
}

void Host::resume() {
  if (paused_ == 0 || --paused_ > 0) {
    return;
  }
  if (!waiting_.empty()) {
    schedule_wake_up();
  }
  if (on_resume_) {
    post(on_resume_);
  }
}

void Host::wait(Task* task) {
  waiting_.push_back(task);
  if (paused_ == 0) {
    schedule_wake_up();
  }
}

void Host::schedule_wake_up() {
  if (wake_up_scheduled_) {
    return;
  }
  wake_up_scheduled_ = true;
  world_.at(std::max(world_.now(), busy_until_), EventKind::world, id_, 0, [this] {
    wake_up_scheduled_ = false;
    run_waiting();
  });
}

void Host::run_waiting() {
  while (!waiting_.empty() && paused_ == 0 && busy_until_ <= world_.now()) {
    Task* task = waiting_.pop_front();
    if (!task->spent()) {
      world_.execute(*task);
    }
    Task::drop_entry(task);
  }
  if (!waiting_.empty() && paused_ == 0) {
    schedule_wake_up();
  }
}

void Host::drop_waiting() {
  while (!waiting_.empty()) {
    Task::drop_entry(waiting_.pop_front());
  }
}

void Host::spend(Duration cost) { busy_until_ = std::max(busy_until_, world_.now()) + cost; }

Duration Host::cost_of(const std::function<void()>& work) {
  const Time before = std::max(busy_until_, world_.now());
  busy_until_ = before;
  work();
  return std::exchange(busy_until_, before) - before;
}

std::uint64_t Host::random(std::string_view purpose) {
  auto found = streams_.find(purpose);
  if (found == streams_.end()) {
    found = streams_.emplace(std::string(purpose), 0).first;
  }
  return world_.tape().draw(
      {Purpose(found->first), place_of(label_, incarnation_), 0, found->second++});
}

std::int64_t Host::setting(std::string_view name, std::int64_t otherwise) const {
  const auto found = settings_.find(name);
  if (found == settings_.end()) {
    return otherwise;
  }
  ++setting_reads_[found->first];
  return found->second;
}

std::uint64_t Host::reads_of_setting(const std::string& name) const {
  const auto found = setting_reads_.find(name);
  return found != setting_reads_.end() ? found->second : 0;
}

}  // namespace simnet
