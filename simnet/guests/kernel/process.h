// One start of a guest: all that its system calls work on, and the ways in which it ends.
//
// Decisions:
// - Guests meet the simulation at system calls, not at the C library. That library calls the kernel
//   behind its own exported functions, so a table of those can never be complete. With seccomp
//   nothing gets past, and Debian's programs run as they are.
// - An address space is a real process (memory/stub.h), so a program may be linked at any address,
//   and cannot damage the simulator. Only one thread of one guest runs at any time.
// - Addresses are not randomised, so that an order by address is the same in every run.
#pragma once

#include <sys/resource.h>

#include <list>

#include "simnet/guests/kernel/files/file_system.h"
#include "simnet/guests/kernel/memory/memory.h"
#include "simnet/guests/kernel/scheduler.h"

namespace guests {
struct Program;
}

namespace guests::kernel {

class Socket;

class Process {
 public:
  // Errors: std::runtime_error if the program cannot be loaded.
  Process(simnet::Host& host, const Program& program);
  ~Process();

  Thread& add_thread(const Registers& registers);
  // Errors: ESRCH.
  Thread& thread(int number);

  // Called by the running thread.
  [[noreturn]] void exit(Thread& thread, int code);
  [[noreturn]] void killed(Thread& thread, int signal);
  // The host counts it among World::aborts(), and starts the program again.
  [[noreturn]] void die(Thread& thread, const std::string& why);
  [[noreturn]] void computes_for_ever(Thread& thread);
  int patience_s() const;

  // Called by the scheduler: no thread can run, or the process has ended.
  void rests();
  void clear();

  struct Sleeper {
    Address futex;
    std::uint32_t bits;
    Thread* thread;
  };

  const Machine machine;
  const int id;
  FileSystem files;
  std::shared_ptr<Memory> memory;
  Signals signals{*this};
  Scheduler scheduler{*this};
  std::vector<Socket*> sockets;
  ino_t sockets_made = 0;
  std::vector<Sleeper> sleepers;
  std::map<int, IntervalTimer> timers;  // that send signals
  std::map<int, rlimit> limits;
  Descriptors descriptors;
  std::list<Thread> threads;

 private:
  void open_console();
  void start();
  void terminate();
  void continued();
  std::string whereabouts(const Thread* but) const;

  const std::unique_ptr<Program> program_;
  int next_thread_;
  bool asked_to_end_ = false;
  bool told_hanging_ = false;
  std::string last_error_;  // what it has written to its standard error at last_error_at_
  Time last_error_at_{};
};

}  // namespace guests::kernel
