// System calls that start processes and threads, replace their programs, and wait for them.
#include <sched.h>
#include <sys/wait.h>

#include "simnet/guests/kernel/calls/calls.h"

namespace guests::kernel {
namespace {

constexpr std::size_t kMostThreads = 4096;   // of a host
constexpr std::size_t kMostProcesses = 512;  // each has a real one
constexpr long kMostZombies = 32'768;  // an init that never waits for its orphans collects them

Process& start_process(Process& parent, unsigned long flags) {
  constexpr unsigned long kNamespaces = CLONE_NEWNS | CLONE_NEWCGROUP | CLONE_NEWUTS |
                                        CLONE_NEWIPC | CLONE_NEWUSER | CLONE_NEWPID | CLONE_NEWNET;
  require((flags & kNamespaces) == 0, EPERM);
  require((flags & CLONE_PIDFD) == 0, EINVAL);
  if ((flags & (CLONE_FILES | CLONE_FS | CLONE_SIGHAND | CLONE_PARENT)) != 0 ||
      (flags & CSIGNAL) != SIGCHLD) {
    throw Refusal{
        "for a process that shares more than memory with its parent, or ends without SIGCHLD"};
  }
  const std::list<Process>& all = parent.kernel.processes;
  const auto zombies = std::ranges::count(all, Process::State::zombie, &Process::state);
  require(all.size() - static_cast<std::size_t>(zombies) < kMostProcesses && zombies < kMostZombies,
          EAGAIN);
  Process& child = parent.kernel.processes.emplace_back(
      parent, (flags & CLONE_VM) != 0 ? parent.memory : std::make_shared<Memory>(*parent.memory));
  child.holds_parent = (flags & CLONE_VFORK) != 0;
  return child;
}

void tell_id(Memory& memory, Address at, int id) {
  if (memory.allows(at, sizeof id, PROT_WRITE)) {
    memory.write(at, bytes_of(id));
  }
}

int clone_thread(Thread& parent, unsigned long flags, greg_t stack, Address told, Address own,
                 Address thread_pointer) {
  Kernel& kernel = parent.process.kernel;
  const auto has = [flags](unsigned long flag) { return (flags & flag) != 0; };
  require(kernel.scheduler.threads().size() < kMostThreads, EAGAIN);
  require(!has(CLONE_SETTLS) || thread_pointer < Memory::kEnd, EPERM);
  Process& process = has(CLONE_THREAD) ? parent.process : start_process(parent.process, flags);
  const int id = has(CLONE_THREAD) ? kernel.next_id() : process.id;
  Thread& child = process.add_thread(id, parent.registers);
  child.registers[REG_RAX] = 0;
  child.registers[REG_RSP] = stack != 0 ? stack : parent.registers[REG_RSP];
  child.registers.thread_pointer =
      has(CLONE_SETTLS) ? thread_pointer : parent.registers.thread_pointer;
  child.signals.block(parent.signals.blocked);
  child.signals.stack =
      has(CLONE_VM) && !has(CLONE_VFORK) ? child.signals.stack : parent.signals.stack;
  child.name = parent.name;
  child.cleared_at_end = has(CLONE_CHILD_CLEARTID) ? own : 0;
  tell_id(*parent.process.memory, has(CLONE_PARENT_SETTID) ? told : 0, id);
  tell_id(*process.memory, has(CLONE_CHILD_SETTID) ? own : 0, id);
  if (has(CLONE_VFORK)) {
    const Watch watch(parent.process.child_changes, parent.waker(kAnyEvent));
    parent.wait_unless_killed(
        kNever, [&] { return kernel.find(id) == nullptr || !kernel.find(id)->holds_parent; });
  }
  return id;
}

Texts texts_at(Memory& memory, Address at) {
  constexpr std::size_t kLongest_bytes = 32 * kPage;
  Texts texts;
  std::vector<Address> places;
  for (; at != 0 && memory.read<Address>(at) != 0; at += sizeof at) {
    require(places.size() < kTexts_bytes / sizeof at, E2BIG);
    places.push_back(memory.read<Address>(at));
  }
  for (std::size_t bytes = 0; const Address place : places) {
    bytes += texts.emplace_back(memory.read_text(place, kLongest_bytes)).size();
    require(texts.back().size() < kLongest_bytes && bytes < kTexts_bytes, E2BIG);
  }
  return texts;
}

void execute_at(Thread& thread, int at, Path path, Address arguments, Address environment,
                int flags) {
  Process& process = thread.process;
  const auto open = [&](const std::string& name) {
    const auto file = process.kernel.files.open(resolve(process, name), O_RDONLY);
    require((file->status().st_mode & 0111) != 0, EACCES);
    return file;
  };
  const std::string descriptor = "/dev/fd/" + std::to_string(at);
  const std::string called = path.empty() && (flags & AT_EMPTY_PATH) != 0 ? descriptor
                             : at == AT_FDCWD || path.starts_with('/')
                                 ? std::string(path)
                                 : descriptor + "/" + std::string(path);
  open(called);  // most attempts of a search along PATH end here
  process.execute(thread, Executable(open, called, texts_at(*process.memory, arguments),
                                     texts_at(*process.memory, environment)));
}

// The id of the child, with `news` and `status` of it; 0: none yet.
long wait_for_child(Thread& thread, const std::function<bool(const Process&)>& is_meant,
                    int options, siginfo_t& news, int& status) {
  Process& parent = thread.process;
  std::list<Process>& all = parent.kernel.processes;
  const auto attempt = [&]() -> long {
    long otherwise = -ECHILD;
    for (auto child = all.begin(); child != all.end(); ++child) {
      if (child->parent != &parent || !is_meant(*child)) {
        continue;
      }
      otherwise = (options & WNOHANG) != 0 ? 0 : -EAGAIN;
      const int kind = child->state == Process::State::zombie    ? WEXITED
                       : child->state == Process::State::stopped ? WSTOPPED
                                                                 : WCONTINUED;
      if (child->change && (options & kind) != 0) {
        news = news_of(*child, status = *child->change);
        if ((options & WNOWAIT) == 0) {
          kind == WEXITED ? void(all.erase(child)) : child->change.reset();
        }
        return news.si_pid;
      }
    }
    return otherwise;
  };
  const Watch watch(parent.child_changes, thread.waker(kAnyEvent));
  return thread.retry_for_thread(attempt);
}

long wait_for_status(Thread& thread, int id, int* told, int options, rusage* usage) {
  require((options & ~(WNOHANG | WUNTRACED | WCONTINUED | __WALL | __WCLONE | __WNOTHREAD)) == 0,
          EINVAL);
  const int group = id == 0 ? thread.process.process_group : -id;
  siginfo_t news{};
  int status = 0;
  const long result = wait_for_child(
      thread,
      [&](const Process& child) {
        return id == -1 || child.id == id || child.process_group == group;
      },
      options | WEXITED, news, status);
  tell(result > 0 ? told : nullptr, status);
  tell(result > 0 ? usage : nullptr, {});
  return result;
}

long wait_for_news(Thread& thread, int kind, int id, siginfo_t* told, int options, rusage* usage) {
  require(kind >= P_ALL && kind <= P_PGID && (options & (WEXITED | WSTOPPED | WCONTINUED)) != 0,
          EINVAL);
  id = kind == P_PGID && id == 0 ? thread.process.process_group : id;
  siginfo_t news{};
  int status = 0;
  const long result = wait_for_child(
      thread,
      [&](const Process& child) {
        return kind == P_ALL || (kind == P_PID ? child.id : child.process_group) == id;
      },
      options, news, status);
  tell(result >= 0 ? told : nullptr, news);
  tell(result > 0 ? usage : nullptr, {});
  return std::min(result, 0L);
}

void join_group(Process& caller, int id, int group) {
  Process& process = process_at(caller, id);
  require(group >= 0, EINVAL);
  require(&process == &caller || process.parent == &caller, ESRCH);
  require(&process == &caller || !process.has_executed, EACCES);
  group = group == 0 ? process.id : group;
  const bool exists = std::ranges::any_of(caller.kernel.processes, [&](const Process& other) {
    return other.process_group == group && other.session == caller.session;
  });
  // The first process leads its session, as in a container, but may be written for a shell.
  require(process.process_group == group ||
              (process.session == caller.session && process.session != process.id &&
               (group == process.id || exists)),
          EPERM);
  process.process_group = group;
}

int start_session(Process& process) {
  const bool leads_group =
      std::ranges::count(process.kernel.processes, process.id, &Process::process_group) != 0;
  require(!leads_group || (process.parent == nullptr && process.session == process.id), EPERM);
  return process.session = process.process_group = process.id;
}

}  // namespace

Process& process_at(Process& caller, int id) {
  Process* const found = id == 0 ? &caller : caller.kernel.find(id);
  require(found != nullptr, ESRCH);
  return *found;
}

void add_processes(Calls& calls) {
  calls.add(SYS_clone, clone_thread);
  calls.add(SYS_fork, [](Thread& thread) { return clone_thread(thread, SIGCHLD, 0, 0, 0, 0); });
  calls.add(SYS_vfork, [](Thread& thread) {
    return clone_thread(thread, CLONE_VM | CLONE_VFORK | SIGCHLD, 0, 0, 0, 0);
  });
  calls.add(SYS_execveat, execute_at);
  calls.add(SYS_execve, [](Thread& thread, Path path, Address arguments, Address environment) {
    execute_at(thread, AT_FDCWD, path, arguments, environment, 0);
  });
  calls.add(SYS_exit_group, [](Thread& thread, int code) { thread.process.exit(thread, code); });
  calls.add(SYS_wait4, wait_for_status);
  calls.add(SYS_waitid, wait_for_news);
  calls.add(SYS_getpid, [](Process& process) { return process.id; });
  calls.add(SYS_getppid, [](Process& process) { return process.parent_id(); });
  calls.add(SYS_getpgrp, [](Process& process) { return process.process_group; });
  calls.add(SYS_getpgid,
            [](Process& process, int id) { return process_at(process, id).process_group; });
  calls.add(SYS_getsid, [](Process& process, int id) { return process_at(process, id).session; });
  calls.add(SYS_setpgid, join_group);
  calls.add(SYS_setsid, start_session);
  calls.add_constant(-ENOSYS, {SYS_clone3, SYS_pidfd_open, SYS_pidfd_send_signal});
}

}  // namespace guests::kernel
