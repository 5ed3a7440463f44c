// The memory that the simulator shares with a stub, which is the real process that holds one
// address space of a guest. The two take turns: the simulator gives an order, and the stub carries
// it out. A guest can write here too, so the simulator checks what it reads.
//
// The handshake, step by step (memory/stub.cc is the simulator's side, stub.cc the other):
//  1. The simulator makes a file in memory for the Channel, and spawns the stub with that file and
//     one end of a socket. `turn` begins as kSimulator.
//  2. The stub maps the Channel, asks Linux to kill it when the simulator ends, installs its signal
//     handlers, unmaps all else, installs the seccomp filter, and waits for its turn. If a step
//     fails it exits, with a StubError as its code.
//  3. The simulator writes `order` and what belongs to it, and sets `turn` to kStub. Each side
//     waits on the futex `turn`, and sets kSleeps first, so that the other knows when to wake it.
//     The first order is a harmless call, whose answer shows that step 2 has worked.
//  4. The stub stores `written` in the guest's memory, carries out the order, and hands the turn
//     back. For `run` it loads `registers` and jumps into the guest.
//  5. The guest runs until a system call (SIGSYS), a fault, or kInterruptSignal. Meanwhile the vDSO
//     and the preloaded library serve clocks and locks from `counters`. The signal handler saves
//     `registers` and `signal`, copies what `hints` names into `read`, and hands the turn back.
//  6. The kernel carries out the call and goes on at step 3, with the result in RAX.
// For `fork` and `map_file`, a descriptor goes over the socket before step 3. The child of a fork
// maps that descriptor as its Channel, and waits as after step 2. While it waits, the simulator
// checks ten times a second whether the stub is dead, or has computed for so long that it should be
// interrupted (memory/spin_loop.h).
//
// `fork_for` makes a stub for another simulator than the one that is the parent of both stubs
// (memory/stub_group.h). Three descriptors go over the socket: the child's Channel, its socket, and
// its lifeline, which it only keeps open. The child joins the process group `arguments[0]`.
#pragma once

#include <fcntl.h>
#include <signal.h>
#include <sys/socket.h>
#include <ucontext.h>

#include <array>
#include <atomic>
#include <cstdint>
#include <ctime>

namespace guests::kernel {

using Address = std::uintptr_t;  // in the memory of a guest

inline constexpr std::size_t kPage = 4096;
// A guest has all addresses from Linux's usual vm.mmap_min_addr up to the stub, which
// CMakeLists.txt links there.
inline constexpr Address kLowestAddress = 0x1'0000;
inline constexpr Address kStubAddress = 0x7000'0000'0000;
inline constexpr Address kChannelAddress = kStubAddress + (1 << 20);
// The descriptors that a stub starts with. Over the socket it gets the files that it maps.
inline constexpr int kStubSocket = 0;
inline constexpr int kFirstChannel = 1;
inline constexpr int kInterruptSignal = SIGUSR1;  // stops a guest that makes no system call

// The exit code of a stub that cannot go on.
enum class StubError : std::uint8_t {
  wrong_address = 1,  // it was not loaded at kStubAddress
  no_channel,
  parent_changed,  // the simulator has ended before the stub could ask to die with it
  no_signal_handlers,
  no_seccomp,
  no_descriptor,  // the socket did not have the one that the order needs
  own_fault,      // in the stub's code
  no_process_group,
};

// The registers from x87 to AVX-512, as XSAVE stores them.
struct alignas(64) Vectors {
  std::array<unsigned char, 24> x87{};
  std::uint32_t control = 0x1f80;  // MXCSR: no exceptions
  std::array<unsigned char, 2660> rest{};
};

struct Registers {
  greg_t& operator[](int which) { return general[static_cast<std::size_t>(which)]; }
  greg_t operator[](int which) const { return general[static_cast<std::size_t>(which)]; }

  std::array<greg_t, NGREG> general{};
  Address thread_pointer = 0;
  Vectors vectors;
};

inline constexpr std::array kArgumentRegisters{REG_RDI, REG_RSI, REG_RDX, REG_R10, REG_R8, REG_R9};

// What a guest needs to read a clock or take a lock without a system call.
struct Counters {
  // Each reading of a clock takes this long, so that no two are equal, even in microseconds. A
  // prime, or each tick of a coarser clock could fall on the same reading of a loop: MariaDB reads
  // one twice until a tick lies between the two.
  static constexpr long kReading_ns = 1009;
  // In one turn. The rest of the world stands still during a turn, so this bounds how far the
  // guest's clock is ahead of it.
  static constexpr long kMostReadings = 32;

  timespec wall;  // both at the beginning of the turn
  timespec steady;
  bool is_wall_frozen;  // by a fault
  long readings;        // in this turn
  // Both count down. At 0 the guest makes a system call, so that the kernel can act.
  long calls_until_pause;
  long points_until_change;    // of the running thread
  int uncontested_descriptor;  // F_SETLK on it needs no turn, because nobody could object; -1: none
};

// What an argument of a system call points to. The stub copies that when the call is made, which
// saves the simulator a turn.
struct Hint {
  enum Kind : std::uint8_t {
    nothing,
    object,
    array,             // the next argument is its length
    gathered,          // an array of iovec, and what those point to
    received_message,  // a msghdr and its array of iovec
    sent_message,      // the same, and all that those point to
  };
  Kind kind = nothing;
  std::uint16_t bytes = 0;  // of the object, or of an element
};
inline constexpr std::size_t kCallNumbers = 512;
using Hints = std::array<std::array<Hint, kArgumentRegisters.size()>, kCallNumbers>;

// Pieces of a guest's memory. Their bytes follow each other without gaps.
struct Copies {
  struct Piece {
    Address at;
    std::size_t bytes;
  };
  std::size_t count;
  std::size_t used;  // of `bytes`
  std::array<Piece, 64> pieces;
  std::array<char, 128 << 10> bytes;
};

// The control message of SCM_RIGHTS for one descriptor.
struct PassedDescriptor {
  std::size_t length = CMSG_LEN(sizeof(int));
  int level = SOL_SOCKET;
  int type = SCM_RIGHTS;
  int number = -1;
};

struct Channel {
  static constexpr std::uint32_t kSimulator = 0;
  static constexpr std::uint32_t kStub = 1;
  static constexpr std::uint32_t kSleeps = 2;  // the other side does, and must be woken

  enum class Order : std::uint8_t {
    run,       // the guest, until its next signal
    read,      // `wanted`
    call,      // a real system call; seccomp allows only a few
    map_file,  // the same for mmap(2), with the descriptor that the socket has
    fork,      // the socket has the channel of the child
    fork_for,  // the same, for another simulator
  };

  // Returns whether the other side must be woken.
  bool give_turn(std::uint32_t to) { return (turn.exchange(to) & kSleeps) != 0; }
  bool should_yield(std::uint32_t other) const { return yields && (turn & kStub) == other; }
  // Returns whether the caller must sleep, as long as `turn` is `other | kSleeps`.
  bool must_sleep(std::uint32_t other) {
    std::uint32_t seen = other;
    return turn.compare_exchange_strong(seen, other | kSleeps) || seen == (other | kSleeps);
  }

  std::atomic<std::uint32_t> turn;  // a futex
  Order order;
  bool yields;   // each side tries sched_yield(2) before it sleeps
  pid_t parent;  // of the stub
  Counters counters;
  Copies::Piece wanted;
  long call;
  std::array<std::uintptr_t, kArgumentRegisters.size()> arguments;
  long result;
  siginfo_t signal;
  Registers registers;
  std::size_t granted_count;
  std::array<struct flock, 32> granted;  // on the uncontested descriptor, since the last turn
  Copies written;                        // the stub stores them before each order
  Copies read;
  Hints hints;
};

// Only for code that runs in a stub.
inline Channel& own_channel() { return *reinterpret_cast<Channel*>(kChannelAddress); }

}  // namespace guests::kernel
