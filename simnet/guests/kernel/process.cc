#include "simnet/guests/kernel/process.h"

#include <filesystem>

#include "simnet/guests/disk_names.h"
#include "simnet/guests/kernel/calls/calls.h"
#include "simnet/guests/kernel/memory/frames.h"
#include "simnet/guests/kernel/memory/loader.h"
#include "simnet/guests/program.h"

namespace guests::kernel {
namespace {

std::vector<std::string> real_environment() {
  std::vector<std::string> all;
  for (char** each = environ; *each != nullptr; ++each) {
    all.emplace_back(*each);
  }
  return all;
}

// The C and C++ libraries print why they call abort().
std::string reason_for_abort(std::string_view printed) {
  const auto between = [&](std::string_view before, std::string_view after) {
    const std::size_t at = printed.rfind(before);
    const std::string_view rest = at == printed.npos ? "" : printed.substr(at + before.size());
    return std::string(rest.substr(0, rest.find(after)));
  };
  const std::string what = between("  what():  ", "\n");
  const std::string assertion = between("Assertion `", "' failed");
  return !what.empty()        ? "an exception that nobody caught: " + what
         : !assertion.empty() ? "an assertion failed: " + assertion
                              : "abort() was called";
}

}  // namespace

Process::Process(simnet::Host& host, const Program& program)
    : machine(host),
      id(1000 + static_cast<int>(host.incarnation())),
      files(machine, program.files, program.sync_keeps_name),
      program_(std::make_unique<Program>(program)),
      next_thread_(id) {
  open_console();
  start();
  host.on_terminate([this] { terminate(); });
  host.on_resume([this] { continued(); });
  host.on_kill([this] { clear(); });
}

Process::~Process() { scheduler.stop(); }

void Process::open_console() {
  const auto input = [this](std::span<char> into) -> long {
    const std::size_t bytes = program_->input.copy(into.data(), into.size());
    const bool silent = program_->input.empty() && !program_->input_ends;
    program_->input.erase(0, bytes);
    return silent ? -EAGAIN : static_cast<long>(bytes);
  };
  for (const int number : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) {
    const auto output = [this, number](std::string_view text) {
      if (number == STDERR_FILENO) {
        if (machine.now() - std::exchange(last_error_at_, machine.now()) >
            std::chrono::milliseconds(2)) {
          last_error_.clear();
        }
        last_error_ += text;
      }
      if (program_->on_output) {
        program_->on_output(machine.host(), text);
      }
    };
    const Device::Behaviour console{input, output, true, number == STDOUT_FILENO};
    files.devices[number == STDIN_FILENO    ? "/dev/stdin"
                  : number == STDOUT_FILENO ? "/dev/stdout"
                                            : "/dev/stderr"] = console;
    descriptors.add(std::make_shared<Device>(console), 0);
  }
}

void Process::start() {
  const std::string file = std::filesystem::absolute(program_->file);
  Texts arguments = program_->arguments;
  arguments.insert(arguments.begin(), file);
  const Observed unhindered(machine.disk());
  const Executable executable(
      [this](const std::string& path) {
        return files.open(FileSystem::joined("/", path), O_RDONLY, 0);
      },
      file, arguments, program_->environment ? *program_->environment : real_environment());
  memory = std::make_shared<Memory>(Calls::all().hints());
  const Registers registers = executable.load(*memory, machine, kUser, kUser);
  const auto& [bottom, stack] = *memory->areas().rbegin();
  files.describe_process(std::filesystem::weakly_canonical(executable.path()), bottom, stack.end);
  limits = {{RLIMIT_STACK, {kMainStack_bytes, RLIM_INFINITY}},
            {RLIMIT_NOFILE, {static_cast<rlim_t>(descriptors.limit), 524'288}},
            {RLIMIT_CORE, {0, RLIM_INFINITY}}};
  scheduler.start();
  add_thread(registers).name = file.substr(file.rfind('/') + 1, 15);
}

Thread& Process::add_thread(const Registers& registers) {
  Thread& added = threads.emplace_back(*this, next_thread_++, registers);
  const auto read_name = [this, number = added.id](std::span<char> into) {
    return static_cast<long>((thread(number).name + "\n").copy(into.data(), into.size()));
  };
  files.devices[added.name_file()] = {
      read_name, [this, number = added.id](std::string_view name) { thread(number).name = name; }};
  scheduler.can_run(added);
  return added;
}

Thread& Process::thread(int number) {
  const auto found = std::ranges::find(threads, number, &Thread::id);
  require(found != threads.end(), ESRCH);
  return *found;
}

// SIGTERM, or SIGINT for programs that know only that.
void Process::terminate() {
  if (threads.empty()) {
    machine.host().exit();
    return;
  }
  const auto knows = [this](int signal) {
    const sighandler_t handler = signals.action(signal).handler;
    return (handler != SIG_DFL && handler != SIG_IGN) ||
           (threads.front().signals.blocked & set_of(signal)) != 0;
  };
  asked_to_end_ = true;
  signals.send(!knows(SIGTERM) && knows(SIGINT) ? SIGINT : SIGTERM, SI_USER);
}

// A pause is SIGSTOP and SIGCONT.
void Process::continued() {
  std::ranges::for_each(threads, &Thread::continued);
  signals.send(SIGCONT, SI_USER);
}

void Process::exit(Thread& thread, int code) {
  scheduler.stop();
  for (int number = 3; program_->on_left_open && number < descriptors.end(); ++number) {
    if (descriptors.has(number)) {
      program_->on_left_open(machine.host(), number);
    }
  }
  if (program_->on_exit) {
    program_->on_exit(machine.host(), code & 0xff);
  }
  thread.end();
}

void Process::killed(Thread& thread, int signal) {
  if (!asked_to_end_ || (signal != SIGTERM && signal != SIGINT)) {
    die(thread, signal == SIGABRT ? reason_for_abort(last_error_)
                                  : std::string("killed by a signal: ") + ::strsignal(signal));
  }
  scheduler.stop();
  machine.host().exit();
  thread.end();
}

void Process::die(Thread& thread, const std::string& why) {
  scheduler.stop();
  if (!machine.host().dying()) {  // because the power was cut, which explains everything
    const std::string place = frames_of(*memory, thread.registers);
    machine.host().aborted(place.empty() ? why : why + ", in " + place);
  }
  thread.end();
}

std::string Process::whereabouts(const Thread* but) const {
  std::map<std::string, int> counts;
  for (const Thread& thread : threads) {
    if (&thread != but) {
      ++counts[thread.whereabouts()];
    }
  }
  std::string text;
  for (const auto& [place, count] : counts) {
    text += (text.empty() ? "" : "; ") + std::to_string(count) + " in " + place;
  }
  return text;
}

int Process::patience_s() const { return program_->patience_s; }

void Process::computes_for_ever(Thread& thread) {
  die(thread, "it computes for ever" +
                  (threads.size() > 1 ? " (other threads: " + whereabouts(&thread) + ")" : ""));
}

void Process::rests() {
  const auto is_set = [](const auto& timer) {
    return length_of(timer.second.setting().it_value) > Duration();
  };
  if (program_->on_hang && std::ranges::all_of(threads, &Thread::waits_for_thread) &&
      std::ranges::none_of(timers, is_set) && !std::exchange(told_hanging_, true)) {
    program_->on_hang(machine.host(), whereabouts(nullptr));
  }
}

void Process::clear() {
  scheduler.stop();
  timers.clear();
  threads.clear();
  descriptors.close_all();
  memory = nullptr;
}

}  // namespace guests::kernel
