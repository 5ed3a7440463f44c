// The simulator's side of a stub: the real process that holds one address space (stub/stub.cc).
//
// Decisions:
// - The stub copies from and to the guest's memory. process_vm_readv(2) would need the right to
//   trace, which some containers deny, and a system call for each argument.
// - A stub is a child of the thread that runs the world, and Linux kills it when that ends. For the
//   stubs of a world that goes on in a fork, see stub_group.h.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string_view>

#include "simnet/guests/kernel/memory/stub_group.h"
#include "simnet/guests/kernel/stub/channel.h"

namespace guests::kernel {

struct Trap {
  enum Kind {
    call,
    fault,
    spin,        // the guest waits in a loop; see spin_loop.h
    same_spin,   // it has not left that loop
    impatience,  // the guest has computed for too long
    loss,        // the real process is dead
  };
  Kind kind = call;
  siginfo_t signal{};
  std::span<const struct flock> granted = {};  // valid until the next turn
};

// After a loss, calls and reads fail.
class Stub {
 public:
  using Arguments = decltype(Channel::arguments);

  // Without any memory of a guest. Errors: Refusal if the real machine cannot start it.
  Stub(std::shared_ptr<StubGroup> group, const Hints& hints);
  // As fork(2). Errors: the same.
  explicit Stub(Stub& parent);
  ~Stub();
  Stub& operator=(const Stub&) = delete;

  // `patience_s`: of real processor time. `has_spun`: the last trap was a spin, so it is looked
  // for at once.
  Trap run(Registers& registers, Counters& counters, int patience_s, bool has_spun);
  // They return the result or -errno.
  long call(long number, const Arguments& arguments);
  long map_file(int real_descriptor, const Arguments& arguments);

  // False: a page is not there.
  bool read(Address at, std::span<char> into);
  // Takes effect before the next order, or at flush().
  void write(Address at, std::string_view bytes);
  void flush();
  // Call this when another process may change memory that this one shares.
  void forget_reads() { has_reads_ = false; }

  const std::shared_ptr<StubGroup>& group() const { return group_; }
  pid_t process() const { return process_; }
  // For a fork of the simulator that may never need this stub. It has no process until its first
  // use, and then calls `copy`, which takes the two steps below.
  void copy_at_first_use(std::function<void()> copy);
  void copy_now() { channel(); }
  // The two steps with which a fork of the simulator gets its own stub. borrow() waits until the
  // frozen one has no order. `links`: of that fork. Errors: Failure, Refusal.
  void borrow();
  void switch_to_copy(const StubGroup::Links& links);
  // Kills the real process.
  void end();

 private:
  struct Unmap {
    void operator()(Channel* channel) const;
  };
  using MappedChannel = std::unique_ptr<Channel, Unmap>;

  Channel& channel();
  MappedChannel open_channel(const RealDescriptor& memory, const Hints& hints) const;
  void become_foreign_fork_of(Stub& parent, const StubGroup::Links& links);
  bool is_dead() const;
  void send(int descriptor) const;
  Trap::Kind run_until_trap(std::chrono::seconds patience, bool has_spun);
  bool step(std::chrono::seconds patience);
  // False: the stub is lost. After `slice` of processor time the guest is interrupted, and killed
  // if it has not answered after `patience` more; a slice of 0 is no limit.
  bool order(Channel::Order order, std::chrono::nanoseconds slice = {},
             std::chrono::nanoseconds patience = {});
  void await_turn(std::chrono::nanoseconds slice, std::chrono::nanoseconds patience);
  std::string_view copy_at(Address at);

  const std::shared_ptr<StubGroup> group_;
  const pid_t parent_;  // of the real process
  MappedChannel channel_;
  pid_t process_ = 0;                      // 0: it is lost
  std::optional<RealDescriptor> foreign_;  // its pidfd, if it is no child of this process
  std::function<void()> at_first_use_;
  std::size_t writes_ = 0;
  std::size_t written_bytes_ = 0;
  bool has_reads_ = false;  // Channel::read is what the memory has
};

}  // namespace guests::kernel
