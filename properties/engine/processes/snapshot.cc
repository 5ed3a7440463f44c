#include "properties/engine/processes/snapshot.h"

#include <sched.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <fstream>
#include <new>
#include <string>

#include "properties/engine/processes/apart.h"
#include "properties/engine/processes/hang_watch.h"
#include "simnet/guests/real_state.h"
#include "simnet/world.h"

namespace traces {
namespace {

// The copied guests of this process and of all its forks.
struct CopiedGuests {
  pid_t process_group = 0;                        // 0: there has been no snapshot with guests
  std::atomic<std::int64_t>* spent_us = nullptr;  // in memory that the forks share
  std::atomic<pid_t> reaper = 0;                  // the process that `reaped_us` is about
  std::atomic<std::int64_t> reaped_us = 0;  // the part of `spent_us` that is in its getrusage(2)
};

CopiedGuests& copied_guests() {
  static constinit CopiedGuests copied;
  return copied;
}

void reap_copied_guests(int /*signal*/) {
  const int error = errno;
  CopiedGuests& copied = copied_guests();
  if (copied.reaper.exchange(getpid()) != getpid()) {
    copied.reaped_us = 0;
  }
  for (rusage usage{}; wait4(-copied.process_group, nullptr, WNOHANG, &usage) > 0;) {
    const std::int64_t spent_us = ((usage.ru_utime.tv_sec + usage.ru_stime.tv_sec) * 1'000'000) +
                                  usage.ru_utime.tv_usec + usage.ru_stime.tv_usec;
    *copied.spent_us += spent_us;
    copied.reaped_us += spent_us;
  }
  errno = error;
}

// A group lasts as long as it has a member. Its first one stays a zombie: a child that sends no
// signal when it ends is reaped only by who asks for such children. 0: it has failed.
pid_t make_process_group() {
  alignas(16) std::array<char, 64 << 10> stack{};
  const auto found = [](void*) { return setpgid(0, 0); };
  return std::max(clone(found, stack.data() + stack.size(), CLONE_VM | CLONE_VFORK, nullptr), 0);
}

void begin_reaping() {
  CopiedGuests& copied = copied_guests();
  if (copied.process_group != 0) {
    return;
  }
  void* const shared = mmap(nullptr, sizeof *copied.spent_us, PROT_READ | PROT_WRITE,
                            MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (shared == MAP_FAILED || (copied.process_group = make_process_group()) == 0) {
    return;
  }
  copied.spent_us = new (shared) std::atomic<std::int64_t>(0);
  struct sigaction action{};
  action.sa_handler = reap_copied_guests;
  action.sa_flags = SA_RESTART | SA_NOCLDSTOP;
  sigaction(SIGCHLD, &action, nullptr);
}

// proc_pid_smaps(5). Shared files are left out, because the caller counts them.
std::uint64_t private_bytes_of(pid_t process) {
  std::ifstream file("/proc/" + std::to_string(process) + "/smaps_rollup");
  std::uint64_t dirty_kib = 0;
  std::uint64_t anonymous_kib = 0;
  for (std::string word; file >> word;) {
    if (word == "Private_Dirty:") {
      file >> dirty_kib;
    } else if (word == "Anonymous:") {
      file >> anonymous_kib;
    }
  }
  return std::min(dirty_kib, anonymous_kib) << 10;
}

}  // namespace

bool can_snapshot_guests() {
  const auto pidfd = static_cast<int>(syscall(SYS_pidfd_open, getpid(), 0));
  const bool can_signal = pidfd >= 0 && syscall(SYS_pidfd_send_signal, pidfd, 0, nullptr, 0) == 0;
  close(pidfd);
  return can_signal;
}

void make_snapshot(simnet::World& world) {
  if (guests::RealState* const guests = guests::RealState::of(world)) {
    begin_reaping();
    guests->freeze();
  }
}

bool resume_snapshot(simnet::World& world, const std::set<std::uint32_t>& only) {
  guests::RealState* const guests = guests::RealState::of(world);
  const pid_t group = copied_guests().process_group;
  world.make_current();
  return guests == nullptr || (group != 0 && guests->adopt(group, only));
}

void discard_snapshot(simnet::World& world) {
  if (guests::RealState* const guests = guests::RealState::of(world)) {
    guests->discard();
  }
}

std::uint64_t private_bytes(const simnet::World& world) {
  std::uint64_t bytes = private_bytes_of(getpid());
  if (const guests::RealState* const guests = guests::RealState::of(world)) {
    bytes += guests->shared_bytes();
    for (const pid_t process : guests->processes()) {
      bytes += private_bytes_of(process);
    }
  }
  return bytes;
}

double processor_spent_s(const simnet::World& world) {
  double spent_s = processor_spent_s();
  if (const guests::RealState* const guests = guests::RealState::of(world)) {
    for (const pid_t process : guests->processes()) {
      spent_s += static_cast<double>(processor_us_of(process)) / 1e6;
    }
  }
  return spent_s;
}

double copied_guests_spent_s() {
  const CopiedGuests& copied = copied_guests();
  if (copied.spent_us == nullptr) {
    return 0;
  }
  const std::int64_t counted_us = copied.reaper == getpid() ? copied.reaped_us.load() : 0;
  return static_cast<double>(*copied.spent_us - counted_us) / 1e6;
}

}  // namespace traces
