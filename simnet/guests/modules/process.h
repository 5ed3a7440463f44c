// One incarnation of a guest: its threads, its file descriptors, and what the system calls in
// calls_*.cc need. It dies with the incarnation of its host.
#pragma once

#include <signal.h>

#include <chrono>
#include <cstdint>
#include <functional>
#include <iostream>
#include <list>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "simnet/guests/modules/descriptor.h"
#include "simnet/guests/program.h"
#include "simnet/guests/modules/thread.h"
#include "simnet/world.h"

namespace guests {

// Descriptors of guests begin here, so that they are never taken for one of the real process.
inline constexpr int kFirstDescriptor = 1'000'000;

class Process {
 public:
  Process(simnet::Host& host, Program program);
  ~Process();
  Process(const Process&) = delete;
  Process& operator=(const Process&) = delete;

  // That of the calling thread; null: it is no guest.
  static Process* current();
  // Runs main() until it waits for the first time.
  void start();

  simnet::Host& host() { return host_; }
  simnet::World& world() { return host_.world(); }
  // Counts all guests of this real process. Libraries that they share, such as SQLite, keep what
  // they know of the files of one that has died.
  std::uint64_t serial() const { return serial_; }
  simnet::Time now() { return world().now(); }
  Program& program() { return program_; }
  const Program& program() const { return program_; }

  // Tasks of the host.
  template <class Function>
  void at(simnet::Time when, Function function) {
    context_.schedule(when, task(std::move(function), simnet::EventKind::timer));
  }
  template <class Function>
  void soon(Function function) {
    context_.post(task(std::move(function), simnet::EventKind::post));
  }

  // ---- Descriptors
  int add(std::shared_ptr<Descriptor> descriptor);
  std::shared_ptr<Descriptor> find(int number) const;  // null: there is none
  bool close(int number);
  // A descriptor of a file of the real machine, which is closed when the guest has died.
  int add_real(int number);
  void forget_real(int number) { real_.erase(number); }

  // The working directory, an absolute path.
  const std::string& folder() const { return folder_; }
  void set_folder(std::string folder) { folder_ = std::move(folder); }
  // Numbers that follow from the seed.
  void fill_random(void* into, std::size_t bytes);

  // ---- Threads
  Thread& add_thread(std::function<void*()> body);
  Thread* find_thread(pthread_t handle);
  void thread_ended(Thread& thread);
  // As gettid(2): its place among all threads that the guest has started.
  int number_of(const Thread& thread) const;
  // The calling thread waits until somebody calls wake_at() for this place in memory.
  // False: `until` has come first.
  bool wait_at(const void* place, simnet::Time until = simnet::Time::max());
  int wake_at(const void* place, int threads);

  // The clocks that time-outs of conditions refer to, by the address of the condition.
  std::map<const void*, clockid_t>& condition_clocks() { return condition_clocks_; }

  // ---- The end
  // As exit(3). The host stays up, with nothing that runs.
  [[noreturn]] void exit(int code);
  // As _exit(2): without the functions of at_exit(), and what streams still hold is lost.
  [[noreturn]] void exit_at_once(int code);
  void at_exit(std::function<void()> function) { at_exit_.push_back(std::move(function)); }
  // As a signal that kills: the host counts it among World::aborts() and starts the program again.
  [[noreturn]] void die(const std::string& why,
                        void (simnet::Host::*tell)(std::string) = &simnet::Host::aborted);

  // ---- Signals: what sigaction(2) has set
  std::map<int, struct sigaction>& handlers() { return handlers_; }

  // Around each piece of work of its threads. All guests share one std::cin, which must not know
  // that the input of another one has ended.
  void enter() { std::cin.clear(input_state_); }
  void leave() { input_state_ = std::cin.rdstate(); }

  // Whoever calls the system again and again while no time passes never ends: after very many
  // calls the guest dies. `call`: the name of this one.
  void count_call(const char* call);

 private:
  template <class Function>
  std::unique_ptr<simnet::Task> task(Function function, simnet::EventKind kind) {
    auto task = std::make_unique<simnet::FunctionTask<Function>>(std::move(function));
    task->kind = kind;
    return task;
  }
  void run_main();
  void clean_up();
  void finish(int code);
  void terminate();

  static inline std::uint64_t started_ = 0;
  const std::uint64_t serial_ = ++started_;
  simnet::Host& host_;
  simnet::HostContext& context_;
  Program program_;
  int next_descriptor_ = kFirstDescriptor;
  std::map<int, std::shared_ptr<Descriptor>> descriptors_;
  std::string folder_ = "/";
  std::list<Thread*> threads_;  // never destroyed: see Thread::abandon
  std::map<const void*, std::vector<Thread*>> waiting_;
  std::map<const void*, clockid_t> condition_clocks_;
  std::map<int, struct sigaction> handlers_;
  std::vector<std::function<void()>> at_exit_;
  std::set<int> real_;
  std::ios_base::iostate input_state_ = std::ios_base::goodbit;
  bool finished_ = false;
  simnet::Time last_call_{};
  std::uint64_t calls_ = 0;  // at that time
};

}  // namespace guests
