#include "simnet/guests/modules/process.h"

#include <dlfcn.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <utility>

#include "simnet/guests/modules/calls.h"
#include "simnet/guests/modules/file.h"
#include "simnet/guests/modules/real.h"
#include "simnet/guests/modules/stack.h"

namespace guests {
namespace {

constexpr std::uint64_t kCallsAtOneInstant = 3'000'000;

[[noreturn]] void fail(const std::string& file, const std::string& why) {
  const Thread::Outside outside;
  std::fprintf(stderr, "guests: %s cannot run: %s\n", file.c_str(), why.c_str());
  ::_exit(2);
}

// Loads a copy of the file, so that each process has static variables of its own. The copy stays
// open, because the loader takes two files with one name for the same.
void* load(const std::string& file) {
  const int original = REAL(open)(file.c_str(), O_RDONLY | O_CLOEXEC);
  struct stat status {};
  if (original < 0 || ::fstat(original, &status) != 0) {
    fail(file, "it cannot be read");
  }
  const int copy = ::memfd_create("guest", MFD_CLOEXEC);
  for (off_t done = 0; done < status.st_size;) {
    const ssize_t moved =
        ::sendfile(copy, original, &done, static_cast<std::size_t>(status.st_size - done));
    if (moved <= 0) {
      fail(file, "there is no memory for it, or too many files are open (see ulimit -n)");
    }
  }
  REAL(close)(original);
  const std::string name = "/proc/self/fd/" + std::to_string(copy);
  void* module = ::dlopen(name.c_str(), RTLD_NOW | RTLD_LOCAL);
  if (module == nullptr) {
    fail(file, ::dlerror());
  }
  return module;
}

}  // namespace

Process* Process::current() {
  Thread* thread = Thread::current();
  return thread == nullptr ? nullptr : &thread->process();
}

Process::Process(simnet::Host& host, Program program)
    : host_(host), context_(host.context()), program_(std::move(program)) {
  replace_calls();
  watch_signals();
  for (const int number : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) {
    descriptors_.emplace(number, std::make_shared<Console>(*this));
  }
  host.on_terminate([this] { terminate(); });
}

Process::~Process() {
  for (Thread* thread : threads_) {
    thread->abandon();
  }
  for (const int number : real_) {
    REAL(close)(number);
  }
}

void Process::start() {
  add_thread([this]() -> void* {
    run_main();
    return nullptr;
  }).run();
}

void Process::run_main() {
  void* module = load(program_.file);
  using Main = int (*)(int, char**, char**);
  seed_openssl(module);
  const auto main = reinterpret_cast<Main>(::dlsym(module, "main"));
  if (main == nullptr) {
    fail(program_.file, "it has no main()");
  }
  std::vector<std::string> words = program_.arguments;
  words.insert(words.begin(), program_.file.substr(program_.file.rfind('/') + 1));
  std::vector<char*> arguments;
  for (std::string& word : words) {
    arguments.push_back(word.data());
  }
  arguments.push_back(nullptr);
  int code = 0;
  try {
    code = main(static_cast<int>(words.size()), arguments.data(), environ);
  } catch (const std::exception& error) {
    die(std::string("an exception that nobody caught: ") + error.what());
  }
  clean_up();
  finish(code);
}

// What exit(3) does before the process ends.
void Process::clean_up() {
  while (!at_exit_.empty()) {
    const std::function<void()> last = std::move(at_exit_.back());
    at_exit_.pop_back();
    last();
  }
  std::cout.flush();
  flush_streams(*this);
}

void Process::finish(int code) {
  finished_ = true;
  for (Thread* thread : threads_) {
    if (thread != Thread::current()) {
      thread->abandon();
    }
  }
  descriptors_.clear();
  if (program_.on_exit) {
    const Thread::Outside outside;
    program_.on_exit(host_, code);
  }
}

void Process::exit(int code) {
  clean_up();
  exit_at_once(code);
}

void Process::exit_at_once(int code) {
  finish(code);
  Thread::current()->wait_for_ever();
}

void Process::die(const std::string& why, void (simnet::Host::*tell)(std::string)) {
  if (host_.dying()) {  // because the power was cut, which explains everything
    Thread::current()->wait_for_ever();
  }
  const std::string place = stack();
  (host_.*tell)(place.empty() ? why : why + ", in " + place);
  Thread::current()->wait_for_ever();
}

// SIGTERM, or SIGINT for programs that know only that.
void Process::terminate() {
  for (const int signal : {SIGTERM, SIGINT}) {
    const auto found = handlers_.find(signal);
    if (!finished_ && found != handlers_.end() && found->second.sa_handler != SIG_DFL &&
        found->second.sa_handler != SIG_IGN) {
      add_thread([signal, handler = found->second.sa_handler]() -> void* {
        handler(signal);
        return nullptr;
      }).run();
      return;
    }
  }
  host_.exit();
}

void Process::fill_random(void* into, std::size_t bytes) {
  auto* to = static_cast<unsigned char*>(into);
  for (std::size_t done = 0; done < bytes; done += sizeof(std::uint64_t)) {
    const std::uint64_t number = host_.random("guest");
    std::copy_n(reinterpret_cast<const unsigned char*>(&number),
                std::min(sizeof number, bytes - done), to + done);
  }
}

int Process::add_real(int number) {
  if (number >= 0) {
    real_.insert(number);
  }
  return number;
}

int Process::add(std::shared_ptr<Descriptor> descriptor) {
  descriptors_.emplace(next_descriptor_, std::move(descriptor));
  return next_descriptor_++;
}

std::shared_ptr<Descriptor> Process::find(int number) const {
  const auto found = descriptors_.find(number);
  return found == descriptors_.end() ? nullptr : found->second;
}

bool Process::close(int number) {
  const auto found = descriptors_.find(number);
  if (found == descriptors_.end()) {
    return false;
  }
  const std::shared_ptr<Descriptor> last = std::move(found->second);
  descriptors_.erase(found);
  return true;
}

Thread& Process::add_thread(std::function<void*()> body) {
  threads_.push_back(new Thread(*this, std::move(body)));
  return *threads_.back();
}

Thread* Process::find_thread(pthread_t handle) {
  const auto found = std::ranges::find_if(threads_, [handle](const Thread* thread) {
    return ::pthread_equal(thread->handle(), handle) != 0;
  });
  return found == threads_.end() ? nullptr : *found;
}

int Process::number_of(const Thread& thread) const {
  const auto found = std::ranges::find(threads_, &thread);
  return ::getpid() + static_cast<int>(std::distance(threads_.begin(), found));
}

void Process::thread_ended(Thread& thread) { wake_at(&thread, INT32_MAX); }

bool Process::wait_at(const void* place, simnet::Time until) {
  Thread* thread = Thread::current();
  waiting_[place].push_back(thread);
  const bool woken = thread->wait(until);
  if (!woken) {
    std::erase(waiting_[place], thread);
  }
  return woken;
}

int Process::wake_at(const void* place, int threads) {
  const auto found = waiting_.find(place);
  if (found == waiting_.end()) {
    return 0;
  }
  int woken = 0;
  for (; woken < threads && !found->second.empty(); ++woken) {
    found->second.front()->wake();
    found->second.erase(found->second.begin());
  }
  if (found->second.empty()) {
    waiting_.erase(found);
  }
  return woken;
}

void Process::count_call(const char* call) {
  if (last_call_ != now()) {
    last_call_ = now();
    calls_ = 0;
  }
  if (++calls_ == kCallsAtOneInstant) {
    die("it spins: " + std::to_string(calls_) +
        " calls of the system while no time passed, the last one " + call);
  }
}

}  // namespace guests
