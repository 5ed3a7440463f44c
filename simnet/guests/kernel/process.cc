#include "simnet/guests/kernel/process.h"

#include <sys/wait.h>

#include "simnet/guests/kernel/calls/calls.h"
#include "simnet/guests/program.h"
#include "system/probe/invariant.h"

namespace guests::kernel {
namespace {

constexpr int kContinued = 0xffff;  // a status of wait(2)

}  // namespace

siginfo_t news_of(const Process& child, int status) {
  siginfo_t news = signal_from(&child, SIGCHLD,
                               WIFEXITED(status)     ? CLD_EXITED
                               : WIFSIGNALED(status) ? CLD_KILLED
                               : WIFSTOPPED(status)  ? CLD_STOPPED
                                                     : CLD_CONTINUED);
  news.si_status = WIFSIGNALED(status)    ? WTERMSIG(status)
                   : status == kContinued ? SIGCONT
                                          : WEXITSTATUS(status);
  return news;
}

Process::Process(Kernel& owner)
    : Inheritance{{owner.program->user, owner.program->user, owner.program->user},
                  {owner.program->group, owner.program->group, owner.program->group}},
      kernel(owner),
      machine(owner.machine),
      id(owner.next_id()) {
  other_groups = kernel.program->other_groups;
  capabilities.bounding = kernel.program->capabilities;
  process_group = session = id;
  working_folder =
      kernel.files.open_folder(kernel.files.resolve("/", "/" + kernel.program->folder));
  limits = {{RLIMIT_STACK, {kMainStack_bytes, RLIM_INFINITY}},
            {RLIMIT_NOFILE, {static_cast<rlim_t>(descriptors.limit), 524'288}},
            {RLIMIT_CORE, {0, RLIM_INFINITY}}};
  close_locks_with_files();
}

Process::Process(Process& forking, std::shared_ptr<Memory> its_memory)
    : Inheritance(forking),
      kernel(forking.kernel),
      machine(forking.machine),
      id(kernel.next_id()),
      parent(&forking),
      memory(std::move(its_memory)),
      descriptors(forking.descriptors) {
  forking.uncontested_descriptor = -1;
  signals.inherit(forking.signals);
  close_locks_with_files();
}

// fcntl(2): closing any descriptor of a file gives up all locks of the process on it.
void Process::close_locks_with_files() {
  descriptors.on_close = [this](OpenFile& file) {
    if (!descriptors.has(uncontested_descriptor)) {
      uncontested_descriptor = -1;
    }
    if (kernel.has_locks(this)) {
      const auto [locks, number] = kernel.locks_of(file);
      locks.release(this, number);
    }
  };
}

Thread& Process::add_thread(int number, const Registers& registers) {
  return threads.emplace_back(*this, number, registers);
}

std::string Process::name() const { return threads.empty() ? "" : threads.front().name; }

std::string Process::title() const { return name() + " (" + std::to_string(id) + ")"; }

int Process::parent_id() const {
  if (parent != nullptr) {
    return parent->id;
  }
  return kernel.find(1) == nullptr ? 1 : 0;
}

void Process::keep_only(Thread& thread) {
  for (Thread& each : threads) {
    kernel.futexes.on_end_of(each);
  }
  threads.remove_if([&](const Thread& each) { return &each != &thread; });
}

void Process::execute(Thread& thread, const Executable& executable) {
  std::shared_ptr<Memory> fresh =
      memory.use_count() == 1
          ? memory
          : std::make_shared<Memory>(StubGroup::of(machine.host().world()), Calls::all().hints());
  if (memory) {
    keep_only(thread);
  }
  memory = std::move(fresh);
  memory->unmap(Memory::kLowest, Memory::kEnd);
  thread.id = id;
  thread.name = executable.name().substr(0, Thread::kLongestName);
  thread.signals.stack = ThreadSignals().stack;
  signals.forget_handlers();
  timers.erase(timers.lower_bound(0), timers.end());
  for (int number = 0; number < descriptors.end(); ++number) {
    if (descriptors.has(number) && descriptors.at(number).closes_on_exec) {
      descriptors.close(number);
    }
  }
  user.saved = user.effective;
  group.saved = group.effective;
  capabilities.on_exec(user);
  program_file = executable.path();
  arguments = executable.arguments();
  environment = executable.environment();
  // With more, Go's garbage collector waits for another thread without a system call.
  processors = executable.is_go() ? 1 : kProcessors;
  has_executed = true;
  release_parent();
  constexpr std::size_t kLargestStack_bytes = 1 << 30;
  const std::size_t stack = std::clamp<std::size_t>(limits.at(RLIMIT_STACK).rlim_cur,
                                                    kMainStack_bytes, kLargestStack_bytes);
  thread.registers = executable.load(*memory, machine, owner(), whole_pages(stack));
}

void Process::exit(Thread& thread, int code) {
  exit_status_ = W_EXITCODE(code & 0xff, 0);
  kernel.on_exit(*this, code & 0xff);
  keep_only(thread);
  thread.end();
}

void Process::die(Thread& thread, const siginfo_t& cause) {
  exit_status_ = cause.si_signo;
  kernel.on_fatal_signal(thread, cause);
  keep_only(thread);
  thread.end();
}

void Process::stop(int signal) {
  if (state == State::runs) {
    state = State::stopped;
    tell_parent(W_STOPCODE(signal));
  }
}

void Process::go_on() {
  if (state == State::stopped) {
    state = State::runs;
    std::ranges::for_each(threads, &Thread::continued);
    kernel.scheduler.run_soon();
    tell_parent(kContinued);
  }
}

void Process::tell_parent(int status) {
  change = status;
  if (parent == nullptr) {
    return;
  }
  const SignalAction& action = parent->signals.action(SIGCHLD);
  if (state == State::zombie || (action.flags & SA_NOCLDSTOP) == 0) {
    parent->signals.send(news_of(*this, status));
  }
  parent->child_changes.announce(POLLIN);
  if (state == State::zombie && (action.handler == SIG_IGN || (action.flags & SA_NOCLDWAIT) != 0)) {
    parent = nullptr;
  }
}

void Process::release_parent() {
  if (std::exchange(holds_parent, false) && parent != nullptr) {
    parent->child_changes.announce(POLLIN);
  }
}

void Process::give_away_children() {
  Process* heir = parent;
  while (heir != nullptr && !heir->adopts_orphans) {
    heir = heir->parent;
  }
  if (Process* const init = kernel.find(1); heir == nullptr && init != this) {
    heir = init;
  }
  invariant(heir == nullptr || !heir->threads.empty() || heir->is_init(),
            "a process that has ended adopts nobody");
  for (Process& child : kernel.processes) {
    if (child.parent != this) {
      continue;
    }
    child.parent = heir;
    if (child.state == State::zombie) {
      child.tell_parent(child.exit_status_);
    } else if (child.signal_at_parents_death != 0) {
      child.signals.send(signal_from(this, child.signal_at_parents_death));
    }
  }
}

void Process::become_zombie() {
  invariant(threads.empty() && state != State::zombie, "a process ends once, with its last thread");
  state = State::zombie;
  timers.clear();
  memory = nullptr;
  descriptors.close_all();
  release_parent();
  give_away_children();
  tell_parent(exit_status_);
}

}  // namespace guests::kernel
