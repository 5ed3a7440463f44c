#include "simnet/guests/kernel/memory/stub.h"

#include <asm/hwcap2.h>
#include <linux/futex.h>
#include <poll.h>
#include <spawn.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>
#include <optional>
#include <utility>

#include "simnet/guests/kernel/failure.h"
#include "simnet/guests/kernel/memory/images.h"
#include "simnet/guests/kernel/memory/spin_loop.h"
#include "simnet/guests/kernel/real_descriptor.h"
#include "simnet/guests/kernel/stub/system_call.h"
#include "simnet/guests/times.h"
#include "system/probe/invariant.h"

namespace guests::kernel {
namespace {

constexpr timespec kBetweenLooks{0, 100'000'000};  // at a stub that does not answer

// Processor time before the first check for a spin loop, which comes at the first poll of the stub.
// Each later slice is as long as all before it, so that a long computation is seldom disturbed.
constexpr std::chrono::milliseconds kFirstSlice(50);
constexpr greg_t kTrapFlag = 0x100;  // the processor traps after each instruction

bool is_step(const siginfo_t& signal) {
  return signal.si_signo == SIGTRAP && signal.si_code == TRAP_TRACE;
}

bool is_fault(const siginfo_t& signal) {
  return signal.si_signo == SIGSEGV || signal.si_signo == SIGBUS || signal.si_signo == SIGILL ||
         signal.si_signo == SIGFPE || signal.si_signo == SIGTRAP;
}

void require_process(long result) {
  if (result < 0) {
    throw Refusal{"for one more process than the real machine allows (" +
                  std::string(::strerror(static_cast<int>(-result))) + ")"};
  }
}

RealDescriptor pidfd_of(pid_t process) {
  return RealDescriptor(static_cast<int>(::syscall(SYS_pidfd_open, process, 0)));
}

std::chrono::nanoseconds processor_time_of(pid_t process) {
  clockid_t clock{};
  timespec time{};
  if (::clock_getcpuclockid(process, &clock) == 0) {
    ::clock_gettime(clock, &time);
  }
  return duration_of(time);
}

}  // namespace

Stub::Stub(std::shared_ptr<StubGroup> group, const Hints& hints)
    : group_(std::move(group)), parent_(::getpid()) {
  group_->claim_processor();
  const RealDescriptor memory = memory_file(sizeof(Channel));
  channel_ = open_channel(memory, hints);
  const RealDescriptor program = sealed_file(content_of(Image::stub));
  posix_spawn_file_actions_t actions;
  ::posix_spawn_file_actions_init(&actions);
  ::posix_spawn_file_actions_adddup2(&actions, group_->links().end_of_stubs.number(), kStubSocket);
  ::posix_spawn_file_actions_adddup2(&actions, memory.number(), kFirstChannel);
  std::string name = "drawproof-stub";
  const std::array<char*, 2> words{name.data(), nullptr};
  const int error = ::posix_spawn(&process_, program.path().c_str(), &actions, nullptr,
                                  words.data(), &words.back());
  ::posix_spawn_file_actions_destroy(&actions);
  require_process(-error);
  if ((::getauxval(AT_HWCAP2) & HWCAP2_FSGSBASE) == 0) {
    ::kill(process_, SIGKILL);
  }
  if (call(SYS_getppid, {}) < 0) {
    throw Refusal{"on a machine without Linux 5.9, seccomp or FSGSBASE"};
  }
}

Stub::Stub(Stub& parent) : group_(parent.group_), parent_(parent.parent_) {
  parent.copy_now();
  if (parent.foreign_) {
    become_foreign_fork_of(parent, group_->links());
    return;
  }
  const RealDescriptor memory = memory_file(sizeof(Channel));
  channel_ = open_channel(memory, parent.channel().hints);
  parent.send(memory.number());
  const long child = parent.order(Channel::Order::fork) ? parent.channel().result : -ESRCH;
  siginfo_t ignored{};
  require_process(child);
  if (::waitid(P_PID, static_cast<id_t>(child), &ignored, WEXITED | WNOHANG | WNOWAIT) == 0) {
    process_ = static_cast<pid_t>(child);  // else the guest has made the number up
  }
}

// `parent` may be this stub, which then changes over to the new process.
void Stub::become_foreign_fork_of(Stub& parent, const StubGroup::Links& links) {
  const RealDescriptor memory = memory_file(sizeof(Channel));
  MappedChannel of_child = open_channel(memory, parent.channel().hints);
  // Opened anew, because each open file has only one process to signal.
  const RealDescriptor lifeline(
      ::open(links.lifeline.path().c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC));
  for (const RealDescriptor* const each : {&memory, &links.end_of_stubs, &lifeline}) {
    parent.send(each->number());
  }
  parent.channel().arguments[0] = static_cast<std::uintptr_t>(group_->process_group());
  const long child = parent.order(Channel::Order::fork_for) ? parent.channel().result : -ESRCH;
  require_process(child);
  channel_ = std::move(of_child);
  process_ = static_cast<pid_t>(child);
  foreign_ = pidfd_of(process_);
  channel_->call = SYS_getppid;
  if (!order(Channel::Order::call) || ::getpgid(process_) != group_->process_group()) {
    process_ = 0;  // the guest may have made the number up
    require_process(-ESRCH);
  }
  ::fcntl(lifeline.number(), F_SETOWN, process_);
  ::fcntl(lifeline.number(), F_SETSIG, SIGKILL);
  ::fcntl(lifeline.number(), F_SETFL, O_ASYNC | O_NONBLOCK);
}

void Stub::copy_at_first_use(std::function<void()> copy) {
  at_first_use_ = [this, frozen = std::exchange(process_, 0), copy = std::move(copy)] {
    process_ = frozen;
    copy();
  };
}

void Stub::borrow() {
  if (process_ != 0) {
    foreign_ = pidfd_of(process_);
    system_call(SYS_futex, {address_of(&channel().turn), FUTEX_WAKE, 1});
    await_turn({}, {});
    require(process_ != 0, ESRCH);
  }
}

void Stub::switch_to_copy(const StubGroup::Links& links) {
  if (process_ != 0) {
    become_foreign_fork_of(*this, links);
  } else {
    channel_ = open_channel(memory_file(sizeof(Channel)), channel().hints);
  }
}

// A foreign stub is reaped by its parent. It sleeps now, so it changes no memory any more.
void Stub::end() {
  at_first_use_ = {};
  if (process_ == 0 || group_->is_inherited()) {
    return;
  }
  if (foreign_) {
    system_call(SYS_pidfd_send_signal, {static_cast<unsigned>(foreign_->number()), SIGKILL});
  } else {
    ::kill(process_, SIGKILL);
    while (::waitpid(process_, nullptr, 0) < 0 && errno == EINTR) {
    }
  }
  process_ = 0;
}

Stub::~Stub() { end(); }

bool Stub::is_dead() const {
  if (!foreign_) {
    return ::waitpid(process_, nullptr, WNOHANG) != 0;
  }
  pollfd ended{foreign_->number(), POLLIN, 0};
  return ::poll(&ended, 1, 0) > 0;
}

void Stub::Unmap::operator()(Channel* channel) const { ::munmap(channel, sizeof *channel); }

Stub::MappedChannel Stub::open_channel(const RealDescriptor& memory, const Hints& hints) const {
  void* const place =
      ::mmap(nullptr, sizeof(Channel), PROT_READ | PROT_WRITE, MAP_SHARED, memory.number(), 0);
  require_process(place == MAP_FAILED ? -errno : 0);
  MappedChannel mapped(static_cast<Channel*>(place));
  mapped->parent = parent_;
  mapped->hints = hints;
  return mapped;
}

Channel& Stub::channel() {
  invariant(!group_->is_inherited(), "a guest does not go on in a fork of its simulator");
  if (at_first_use_) [[unlikely]] {
    std::exchange(at_first_use_, {})();
  }
  return *channel_;
}

void Stub::send(int descriptor) const {
  PassedDescriptor control{.number = descriptor};
  msghdr message{nullptr, 0, nullptr, 0, &control, sizeof control, 0};
  if (process_ != 0) {
    require_process(
        system_call(SYS_sendmsg, {static_cast<unsigned>(group_->links().own_end.number()),
                                  address_of(&message), MSG_DONTWAIT}));
  }
}

bool Stub::order(Channel::Order order, std::chrono::nanoseconds slice,
                 std::chrono::nanoseconds patience) {
  Channel& both = channel();
  invariant(writes_ <= both.written.pieces.size(), "what is written fits into the channel");
  both.order = order;
  both.yields = group_->may_yield();
  both.written.count = std::exchange(writes_, 0);
  written_bytes_ = 0;
  if (both.give_turn(Channel::kStub)) {
    system_call(SYS_futex, {address_of(&both.turn), FUTEX_WAKE, 1});
  }
  if (both.should_yield(Channel::kStub)) {
    system_call(SYS_sched_yield, {});
  }
  await_turn(slice, patience);
  return has_reads_ = process_ != 0;
}

void Stub::await_turn(std::chrono::nanoseconds slice, std::chrono::nanoseconds patience) {
  std::optional<std::chrono::nanoseconds> begin;
  while (process_ != 0 && channel_->must_sleep(Channel::kStub)) {
    if (system_call(SYS_futex, {address_of(&channel_->turn), FUTEX_WAIT,
                                Channel::kStub | Channel::kSleeps, address_of(&kBetweenLooks)}) !=
            -ETIMEDOUT &&
        (channel_->turn & Channel::kStub) == 0) {
      continue;
    }
    if (is_dead()) {
      process_ = 0;
      // The next stub must not get a descriptor that was meant for this one.
      group_->empty_socket();
    } else if (slice.count() > 0) {
      const std::chrono::nanoseconds used = processor_time_of(process_);
      begin = begin.value_or(used);
      if (used - *begin > slice || slice <= kFirstSlice) {
        ::kill(process_, used - *begin > slice + patience ? SIGKILL : kInterruptSignal);
      }
    }
  }
}

// False: the guest has trapped for a reason of its own, or the stub is lost.
bool Stub::step(std::chrono::seconds patience) {
  Registers& registers = channel_->registers;
  registers[REG_EFL] |= kTrapFlag;
  order(Channel::Order::run, patience, patience);
  registers[REG_EFL] &= ~kTrapFlag;
  if (channel_->signal.si_signo == SIGSYS) {
    registers[REG_R11] &= ~kTrapFlag;  // SYSCALL copies the flags there
  }
  return process_ != 0 && is_step(channel_->signal);
}

// The channel keeps the counters meanwhile, so an interruption leaves no mark on the run.
Trap::Kind Stub::run_until_trap(std::chrono::seconds patience, bool has_spun) {
  const siginfo_t& signal = channel_->signal;
  const auto spins = [&] {
    return is_spin_loop(channel_->registers, [&] { return step(patience); });
  };
  const auto is_ours = [&] {
    return process_ != 0 && (signal.si_signo == kInterruptSignal || is_step(signal));
  };
  if (has_spun && spins()) {
    return Trap::same_spin;
  }
  std::chrono::nanoseconds used{};
  for (bool goes_on = !has_spun || is_ours(); goes_on; goes_on = is_ours()) {
    if (used >= patience) {
      return Trap::impatience;
    }
    const auto slice =
        std::min(std::max<std::chrono::nanoseconds>(kFirstSlice, used), patience - used);
    order(Channel::Order::run, slice, patience);
    if (is_ours() && is_step(signal)) {  // PUSHF has kept the flag from a step, and POPF set it
      channel_->registers[REG_EFL] &= ~kTrapFlag;
    } else if (is_ours()) {
      used += slice;
      if (spins()) {
        return Trap::spin;
      }
    }
  }
  if (process_ == 0) {
    return Trap::loss;
  }
  return signal.si_signo == SIGSYS ? Trap::call : is_fault(signal) ? Trap::fault : Trap::impatience;
}

Trap Stub::run(Registers& registers, Counters& counters, int patience_s, bool has_spun) {
  Channel& both = channel();
  group_->claim_processor();
  both.registers = registers;
  both.counters = counters;
  both.granted_count = 0;
  const Trap::Kind kind = run_until_trap(std::chrono::seconds(std::max(patience_s, 1)), has_spun);
  if (kind == Trap::loss) {
    return {Trap::loss};
  }
  registers = both.registers;
  counters.calls_until_pause = both.counters.calls_until_pause;
  counters.points_until_change = both.counters.points_until_change;
  counters.readings = std::clamp(both.counters.readings, 0L, Counters::kMostReadings);
  return {kind, both.signal,
          std::span(both.granted).first(std::min(both.granted_count, both.granted.size()))};
}

long Stub::call(long number, const Arguments& arguments) {
  channel().call = number;
  channel_->arguments = arguments;
  return order(Channel::Order::call) ? channel_->result : -ENOMEM;
}

long Stub::map_file(int real_descriptor, const Arguments& arguments) {
  channel().arguments = arguments;
  send(real_descriptor);
  return order(Channel::Order::map_file) ? channel_->result : -ENOMEM;
}

// What the stub has copied from there on.
std::string_view Stub::copy_at(Address at) {
  const Copies& copies = channel().read;
  std::string_view left(copies.bytes.data(), copies.bytes.size());
  for (std::size_t i = 0; has_reads_ && i < std::min(copies.count, copies.pieces.size()); ++i) {
    const Copies::Piece piece = copies.pieces[i];
    const std::string_view bytes = left.substr(0, piece.bytes);
    if (at - piece.at < bytes.size()) {
      return bytes.substr(at - piece.at);
    }
    left.remove_prefix(bytes.size());
  }
  return {};
}

bool Stub::read(Address at, std::span<char> into) {
  for (std::size_t done = 0; done < into.size();) {
    std::string_view copy = copy_at(at + done);
    if (copy.empty()) {  // whole pages, because what lies near is often read next
      const Address first = (at + done) / kPage * kPage;
      channel_->wanted = {first, (at + into.size() + kPage - 1) / kPage * kPage - first};
      order(Channel::Order::read);
      copy = copy_at(at + done);
    }
    if (copy.empty()) {
      return false;
    }
    done += copy.copy(&into[done], into.size() - done);
  }
  return true;
}

void Stub::write(Address at, std::string_view bytes) {
  Copies& copies = channel().written;
  while (!bytes.empty()) {
    if (writes_ == copies.pieces.size() || written_bytes_ == copies.bytes.size()) {
      flush();
    }
    const std::size_t taken =
        bytes.copy(&copies.bytes[written_bytes_], copies.bytes.size() - written_bytes_);
    copies.pieces[writes_++] = {at, taken};
    written_bytes_ += taken;
    at += taken;
    bytes.remove_prefix(taken);
  }
  has_reads_ = false;
}

void Stub::flush() {
  if (writes_ > 0) {
    channel_->wanted = {};
    order(Channel::Order::read);
  }
}

}  // namespace guests::kernel
