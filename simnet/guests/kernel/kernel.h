// One start of a guest: the processes of its host, all that they share, and the ways in which the
// program as a whole ends.
//
// Decisions:
// - Guests meet the simulation at system calls, not at the C library. That library calls the kernel
//   behind its own exported functions, so a table of those can never be complete. With seccomp
//   nothing gets past, and Debian's programs run as they are.
// - An address space is a real process (memory/stub.h), so a program may be linked at any address,
//   may fork, and cannot damage the simulator. Only one thread of one guest runs at any time.
// - Addresses are not randomised, so that an order by address is the same in every run.
#pragma once

#include <list>

#include "simnet/guests/kernel/console.h"
#include "simnet/guests/kernel/files/file_locks.h"
#include "simnet/guests/kernel/files/file_system.h"
#include "simnet/guests/kernel/futexes.h"
#include "simnet/guests/kernel/memory/shared_segments.h"
#include "simnet/guests/kernel/process.h"
#include "simnet/guests/kernel/scheduler.h"
#include "simnet/guests/program.h"

namespace guests::kernel {

class Device;
class Socket;

class Kernel final : public Started {
 public:
  // Errors: BadProgram, Failure, Refusal if the program cannot be loaded.
  Kernel(simnet::Host& host, const Program& program);
  ~Kernel() override;

  void execute(Texts command, Duration patience, OnEnd on_end) override;
  void redraw_scheduling() override { scheduler.draw_gaps(); }
  std::uint64_t system_calls() const override { return scheduler.calls(); }
  std::function<void()> attach(Texts command, Streams streams,
                               std::function<void(int code)> on_end) override;
  std::function<void()> launch(Command command, std::function<void(std::string_view)> on_output,
                               std::function<void(int code)> on_end) override;
  Texts threads() const override;
  const std::string& hostname() const;

  // Tells Program::on_gap, once for each text.
  void note_gap(const std::string& gap);
  void note_network_use() const;
  void note_unknown_host(const std::string& name) const;
  bool holds_sockets() const;

  // The locks among which those of this file are, and its number there.
  std::pair<FileLocks&, ino_t> locks_of(OpenFile& file);
  bool has_locks(const void* owner) const;

  int next_id() { return next_id_++; }  // of a process, a thread or a segment
  Process* find(int id);                // null: none, not even a zombie
  Thread* find_thread(int id);
  // The process whose system call is under way. Null: none.
  Process* current() const;

  // Called by the running thread, whose process then ends.
  void on_exit(Process& process, int code);
  void on_fatal_signal(Thread& thread, const siginfo_t& cause);
  // Called by the running thread; all processes end. After a Refusal the host stays down.
  [[noreturn]] void abort(Thread& thread, const std::string& why);
  [[noreturn]] void refuse(Thread& thread, const std::string& what);
  [[noreturn]] void computes_for_ever(Thread& thread);

  // Called by the scheduler.
  void on_thread_ended(Thread& thread);
  void on_rest();  // no thread can run
  void clear();

  const Machine machine;
  const std::unique_ptr<const Program> program;
  Scheduler scheduler{*this};
  Futexes futexes;
  FileLocks locks;
  SharedSegments segments;
  OpenFile signal_arrivals;  // announces each signal
  std::vector<Socket*> sockets;
  ino_t inodes_made = 0;  // for pipes and sockets
  Console console;
  // In the order of their starts. `files` reads them from its beginning, and clear() ends them
  // first.
  std::list<Process> processes;
  FileSystem files;

 private:
  void start();
  Executable executable_of(Command command);
  // In beside.cc.
  std::shared_ptr<Device> device_of(Streams streams, bool can_wait);
  // Returns the id of the process; 0: it cannot start.
  int start_beside(const Command& command, const std::shared_ptr<Device>& streams,
                   std::optional<Duration> patience, std::function<void(int code)> on_end);
  void terminate();
  void strike(simnet::ProcessFault fault, std::uint64_t choice);
  std::string with_place(Thread& thread, const std::string& text) const;
  std::string whereabouts(const Thread* but) const;

  int next_id_;
  const int first_id_;                        // of the process that the host has started
  std::multimap<std::uint64_t, int> paused_;  // processes, by the choice of their fault
  std::map<int, std::function<void(int code)>> executed_;  // by process: what its end calls
  std::set<std::string> gaps_;
  bool asked_to_end_ = false;
  int stop_signal_ = 0;             // that asked it to end
  bool waits_for_daemons_ = false;  // to end, because the first process had ended before
  bool told_hanging_ = false;
};

}  // namespace guests::kernel
