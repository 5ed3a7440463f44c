#include "simnet/guests/kernel/kernel.h"

#include <cstring>
#include <filesystem>
#include <sstream>

#include "simnet/guests/disk_names.h"
#include "simnet/guests/kernel/calls/calls.h"
#include "simnet/guests/kernel/files/made_up.h"
#include "simnet/guests/kernel/memory/counter_ban.h"
#include "simnet/guests/kernel/memory/frames.h"
#include "simnet/guests/kernel/net/sockets.h"
#include "system/probe/invariant.h"

namespace guests::kernel {
namespace {

Texts real_environment() {
  Texts all;
  for (char** each = environ; *each != nullptr; ++each) {
    all.emplace_back(*each);
  }
  return all;
}

// Programs seed their random numbers with it, and take a file with an id in use for a lock that is
// held. So outside containers it differs between hosts, and rises from start to start.
int first_id_on(const Machine& machine, const Program& program) {
  if (program.container) {
    return program.container->has_init ? 2 : 1;
  }
  return static_cast<int>(machine.lasting_random("guest.ids") % 20'000 +
                          1000 * (1 + machine.host().incarnation() % 4000));
}

bool is_crash(int signal) {
  return signal == SIGSEGV || signal == SIGBUS || signal == SIGILL || signal == SIGFPE ||
         signal == SIGTRAP || signal == SIGABRT;
}

}  // namespace

Kernel::Kernel(simnet::Host& host, const Program& started)
    : machine(host),
      program(std::make_unique<Program>(started)),
      console(machine, *program),
      files(
          machine, *program, [this](const std::string& path) { return made_up_file(*this, path); },
          [this](Duration length) { scheduler.wait_for_disk(length); }),
      next_id_(first_id_on(machine, started)),
      first_id_(next_id_) {
  prepare_counter_ban();
  try {
    start();
  } catch (...) {
    clear();
    throw;
  }
  host.on_terminate([this] { terminate(); });
  host.on_resume([this] {  // a pause is SIGSTOP and SIGCONT
    for (Process& process : processes) {
      if (process.state == Process::State::runs) {
        std::ranges::for_each(process.threads, &Thread::continued);
        process.signals.send(signal_from(nullptr, SIGCONT));
      }
    }
  });
  host.on_process_fault(std::bind_front(&Kernel::strike, this));
  host.before_write_back([this] { files.store_mapped_files(); });
  host.on_kill([this] { clear(); });
}

Kernel::~Kernel() {
  clear();
  lift_all_bans();
}

const std::string& Kernel::hostname() const {
  return program->hostname.empty() ? machine.name() : program->hostname;
}

void Kernel::note_gap(const std::string& gap) {
  if (program->on_gap && gaps_.insert(gap).second) {
    lift_counter_ban();
    program->on_gap(machine.host(), gap);
  }
}

void Kernel::note_network_use() const {
  if (program->on_network_use) {
    lift_counter_ban();
    program->on_network_use(machine.host());
  }
}

void Kernel::note_unknown_host(const std::string& name) const {
  if (program->on_unknown_host) {
    lift_counter_ban();
    program->on_unknown_host(name);
  }
}

std::pair<FileLocks&, ino_t> Kernel::locks_of(OpenFile& file) {
  if (const std::optional<ino_t> number = files.shared_number_of(file)) {
    return {program->shared_folders->locks, *number};
  }
  return {locks, file.status().st_ino};
}

bool Kernel::has_locks(const void* owner) const {
  return locks.has_any(owner) ||
         (program->shared_folders && program->shared_folders->locks.has_any(owner));
}

bool Kernel::holds_sockets() const {
  lift_counter_ban();
  return program->holds_sockets && program->holds_sockets(machine.host());
}

// As execvp(3).
Executable Kernel::executable_of(Command given) {
  Texts& command = given.words;
  Texts environment = program->environment ? *program->environment : real_environment();
  for (const std::string& added : given.environment) {
    const std::string name = added.substr(0, added.find('=') + 1);
    std::erase_if(environment, [&](const std::string& entry) { return entry.starts_with(name); });
    environment.push_back(added);
  }
  const std::string folder =
      files.resolve("/", "/" + (given.folder.empty() ? program->folder : given.folder));
  const auto open = [&](const std::string& path) {
    return files.open(files.resolve(folder, path), O_RDONLY);
  };
  const std::string name = command.front();
  if (name.find('/') != name.npos) {
    return {open, name, std::move(command), environment};
  }
  std::string path;
  for (const std::string& entry : environment) {
    path = entry.starts_with("PATH=") ? entry.substr(entry.find('=') + 1) : path;
  }
  std::istringstream places(path);
  for (std::string place; std::getline(places, place, ':');) {
    const std::string file = (place.empty() ? "." : place) + "/" + name;
    try {
      const mode_t mode = files.status(files.resolve(folder, file)).st_mode;
      require(S_ISREG(mode) && (mode & 0111) != 0, EACCES);
    } catch (const Failure&) {
      continue;
    }
    return {open, file, std::move(command), environment};
  }
  throw BadProgram{{ENOENT}, "there is no program " + name + " in PATH=" + path};
}

void Kernel::start() {
  const Observed unhindered(machine.disk());
  Texts command = program->arguments;
  command.insert(command.begin(), program->folder.empty()
                                      ? std::filesystem::absolute(program->file).string()
                                      : program->file);
  const Executable executable = executable_of({.words = std::move(command)});
  Process& first = processes.emplace_back(*this);
  for (const int number : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) {
    first.descriptors.add(files.open(Console::path_of(number), O_RDWR), 0);
  }
  invariant(first.id == first_id_, "the first process has the first id");
  scheduler.start();
  first.execute(first.add_thread(first.id, {}), executable);
}

Process* Kernel::find(int id) {
  const auto found = std::ranges::find(processes, id, &Process::id);
  return found == processes.end() ? nullptr : &*found;
}

Thread* Kernel::find_thread(int id) {
  const auto found = std::ranges::find(scheduler.threads(), id, &Thread::id);
  return found == scheduler.threads().end() ? nullptr : *found;
}

Process* Kernel::current() const {
  return scheduler.running() == nullptr ? nullptr : &scheduler.running()->process;
}

// Outside containers SIGTERM, or SIGINT for programs that know only that.
void Kernel::terminate() {
  asked_to_end_ = true;
  if (program->on_terminate) {
    program->on_terminate(machine.host());
  }
  waits_for_daemons_ = find(first_id_) == nullptr;
  for (Process& process : processes) {
    const auto knows = [&](int signal) {
      const sighandler_t handler = process.signals.action(signal).handler;
      return (handler != SIG_DFL && handler != SIG_IGN) ||
             (process.threads.front().signals.blocked & set_of(signal)) != 0;
    };
    if (waits_for_daemons_ ? process.parent == nullptr : process.id == first_id_) {
      const int known = !knows(SIGTERM) && knows(SIGINT) ? SIGINT : SIGTERM;
      stop_signal_ = program->container ? program->container->stop_signal : known;
      // Process 1 ignores a signal without a handler, and Docker kills it after a grace period.
      // It cannot observe that period, so it is killed at once, and the machine is down for the
      // whole fault.
      if (process.id == 1 && program->container && !knows(stop_signal_)) {
        scheduler.stop();
        machine.host().exit();
        return;
      }
      process.signals.send(signal_from(nullptr, stop_signal_));
    }
  }
  if (processes.empty()) {
    machine.host().exit();
  }
}

void Kernel::strike(simnet::ProcessFault fault, std::uint64_t choice) {
  using enum simnet::ProcessFault;
  if (fault == resume) {
    const auto paused = paused_.extract(choice);
    if (Process* const process = paused ? find(paused.mapped()) : nullptr) {
      --process->pauses;
      scheduler.run_soon();
    }
    return;
  }
  std::vector<Process*> targets;
  for (Process& process : processes) {
    if (!process.threads.empty() && (fault == pause || process.parent != nullptr)) {
      targets.push_back(&process);
    }
  }
  if (targets.empty()) {
    return;
  }
  Process& struck = *targets[choice % targets.size()];
  if (program->on_process_fault) {
    program->on_process_fault(machine.host(), fault, struck.title());
  }
  if (fault == kill) {
    struck.signals.send(signal_from(nullptr, SIGKILL));
  } else {
    ++struck.pauses;
    paused_.emplace(choice, struck.id);
  }
}

void Kernel::on_exit(Process& process, int code) {
  if (process.id != first_id_) {
    return;
  }
  lift_counter_ban();
  for (int number = 3; program->on_left_open && number < process.descriptors.end(); ++number) {
    if (process.descriptors.has(number)) {
      program->on_left_open(machine.host(), number);
    }
  }
  if (program->on_exit) {
    program->on_exit(machine.host(), code);
  }
}

// Other processes end by signals in the normal course of things, so only their crashes count. Their
// parents may cope with those, so the host goes on.
void Kernel::on_fatal_signal(Thread& thread, const siginfo_t& cause) {
  const int signal =
      cause.si_signo == SIGSEGV && thread.process.has_ignored_own_abort ? SIGABRT : cause.si_signo;
  const std::string why = signal == SIGABRT
                              ? console.reason_for_abort()
                              : std::string("killed by a signal: ") + ::strsignal(signal);
  if (thread.process.id != first_id_) {
    const bool is_own = cause.si_code > 0 || cause.si_pid == thread.process.id;
    if (is_crash(signal) && is_own && !machine.host().dying()) {
      machine.note_abort(with_place(thread, why));
    }
  } else if (asked_to_end_ && (signal == SIGTERM || signal == SIGINT || signal == stop_signal_)) {
    scheduler.stop();
    machine.host().exit();
  } else {
    abort(thread, why);
  }
}

std::string Kernel::with_place(Thread& thread, const std::string& text) const {
  const std::string place = frames_of(*thread.process.memory, thread.registers);
  return text + (place.empty() ? "" : ", in " + place) +
         (thread.process.id == first_id_ ? "" : " (its process " + thread.process.name() + ")");
}

void Kernel::abort(Thread& thread, const std::string& why) {
  scheduler.stop();
  if (!machine.host().dying()) {  // because the power was cut, which explains everything
    machine.host().aborted(with_place(thread, why));
  }
  thread.end();
}

void Kernel::refuse(Thread& thread, const std::string& what) {
  scheduler.stop();
  machine.host().unsupported(with_place(thread, "it " + what + ", which is not simulated"));
  thread.end();
}

void Kernel::computes_for_ever(Thread& thread) {
  const std::string others = whereabouts(&thread);
  abort(thread,
        "it computes for ever" + (others.empty() ? "" : " (other threads: " + others + ")"));
}

std::string Kernel::whereabouts(const Thread* but) const {
  std::map<std::string, int> counts;
  for (const Thread* thread : scheduler.threads()) {
    if (thread != but) {
      ++counts[thread->whereabouts()];
    }
  }
  std::string text;
  for (const auto& [place, count] : counts) {
    text += (text.empty() ? "" : "; ") + std::to_string(count) + " in " + place;
  }
  return text;
}

void Kernel::on_thread_ended(Thread& thread) {
  invariant(thread.has_ended(), "only a thread that has ended is removed");
  Process& process = thread.process;
  process.threads.remove_if(std::mem_fn(&Thread::has_ended));
  process.signals.wake_takers();
  if (process.threads.empty()) {
    process.become_zombie();
    if (const auto executed = executed_.extract(process.id)) {
      const int status = *process.change;
      executed.mapped()(WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status));
    }
    processes.remove_if([](const Process& each) {
      return each.state == Process::State::zombie && each.parent == nullptr;
    });
  }
  if (processes.empty() && waits_for_daemons_) {
    machine.host().exit();
  }
}

void Kernel::on_rest() {
  const auto rings = [](const auto& timer) { return timer.second.rings_by_itself(); };
  const auto may_go_on = [&](const Process& process) {
    return process.pauses > 0 || !std::ranges::all_of(process.threads, &Thread::waits_for_thread) ||
           std::ranges::any_of(process.timers, rings);
  };
  if (program->on_hang && !processes.empty() && std::ranges::none_of(processes, may_go_on) &&
      !std::exchange(told_hanging_, true)) {
    program->on_hang(machine.host(), whereabouts(nullptr));
  }
}

// First the threads, so that closing a file wakes nobody.
void Kernel::clear() {
  lift_counter_ban();
  scheduler.stop();
  for (Process& process : processes) {
    while (!process.threads.empty()) {  // one that unwinds may send a signal to the others
      std::list<Thread> first;
      first.splice(first.end(), process.threads, process.threads.begin());
    }
  }
  files.inotifies.clear();
  drop_passed_files(*this);
  for (Process& process : processes) {
    process.descriptors.close_all();
  }
  processes.clear();
  invariant(scheduler.threads().empty(), "no thread outlives its process");
}

}  // namespace guests::kernel
