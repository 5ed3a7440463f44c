// One process of a guest, from fork(2) until its parent has waited for it.
#pragma once

#include <sys/resource.h>

#include <list>

#include "simnet/guests/kernel/capabilities.h"
#include "simnet/guests/kernel/memory/loader.h"
#include "simnet/guests/kernel/thread.h"

namespace guests::kernel {

class Kernel;

// What fork(2) copies as it is.
struct Inheritance {
  Owner owner() const { return {user.effective, group.effective}; }

  Ids user;
  Ids group;
  std::vector<unsigned> other_groups = {};
  Capabilities capabilities = {};
  int oom_adjustment = 0;  // without an effect
  int process_group = 0;
  int session = 0;
  std::shared_ptr<Folder> working_folder = nullptr;
  mode_t mask = 022;
  std::map<int, rlimit> limits = {};
  std::string program_file = {};
  Texts arguments = {};
  Texts environment = {};
  int processors = kProcessors;
};

class Process : public Inheritance {
 public:
  enum class State { runs, stopped, zombie };

  // The first one, without memory and threads.
  explicit Process(Kernel& owner);
  // As fork(2), without threads.
  Process(Process& forking, std::shared_ptr<Memory> its_memory);

  Thread& add_thread(int number, const Registers& registers);
  std::string name() const;   // of its first thread, as ps(1) shows it
  std::string title() const;  // for people, with its id
  // Of its container. Nobody inside can kill it, and it inherits orphans: see pid_namespaces(7).
  bool is_init() const { return id == 1; }
  int parent_id() const;
  bool can_run() const { return (state == State::runs && pauses == 0) || signals.is_killed(); }
  // Linux takes those that are stopped or killed off the queue of a futex.
  bool takes_wake_ups() const { return state == State::runs && !signals.is_killed(); }

  // Called by the running thread, which is one of its own.
  void execute(Thread& thread, const Executable& executable);
  [[noreturn]] void exit(Thread& thread, int code);
  [[noreturn]] void die(Thread& thread, const siginfo_t& cause);

  void stop(int signal);
  void go_on();
  // When its last thread is gone. Without a `parent` it may then be removed.
  void become_zombie();

  Kernel& kernel;
  const Machine machine;
  const int id;
  // Programs store it beside an id, to tell the process from a later one with that id.
  const Duration started = machine.read(CLOCK_MONOTONIC);
  Process* parent = nullptr;  // null: one outside the simulation
  State state = State::runs;
  int pauses = 0;                   // of faults
  std::optional<int> change;        // the status of wait(2) that its parent has not fetched
  OpenFile child_changes;           // announces those of its children, and the end of a vfork(2)
  bool holds_parent = false;        // which waits in vfork(2)
  int uncontested_descriptor = -1;  // see Counters
  bool has_executed = false;
  bool has_ignored_own_abort = false;  // as init; abort(3) then ends it with SIGSEGV
  bool adopts_orphans = false;
  int signal_at_parents_death = 0;
  Duration processor_time{};  // a microsecond for each call
  std::shared_ptr<Memory> memory;
  Signals signals{*this};
  std::map<int, IntervalTimer> timers;  // that send signals; below 0: those of setitimer(2)
  Descriptors descriptors;
  std::list<Thread> threads;

 private:
  void close_locks_with_files();
  void keep_only(Thread& thread);
  void tell_parent(int status);
  void release_parent();
  void give_away_children();

  int exit_status_ = 0;
};

// SIGCHLD for a status of wait(2).
siginfo_t news_of(const Process& child, int status);

}  // namespace guests::kernel
