#include "properties/engine/processes/worker_process.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>
#include <array>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <iostream>
#include <stdexcept>
#include <utility>

#include "properties/engine/processes/apart.h"
#include "properties/engine/processes/crash_report.h"
#include "properties/engine/processes/heap.h"
#include "properties/engine/trace/reader.h"
#include "simnet/guests/real_state.h"

namespace runs {
namespace {

constexpr int kAnswer = 3;  // the descriptor to which an isolated worker writes its answer
constexpr std::uint64_t kDisorder = 0x5EED;

// Of this process, if it is a worker.
int& answer_descriptor() {
  static int descriptor = kAnswer;
  return descriptor;
}

[[noreturn]] void fail(const char* what) {
  throw std::runtime_error(std::string("a worker cannot be started: ") + what + ": " +
                           std::strerror(errno));
}

// Returns the descriptor of a file in memory that holds the text.
int memory_file(const std::string& text) {
  const int file = memfd_create("request", MFD_CLOEXEC);
  if (file < 0 || write(file, text.data(), text.size()) != static_cast<ssize_t>(text.size()) ||
      lseek(file, 0, SEEK_SET) != 0) {
    fail("memfd_create");
  }
  return file;
}

// Sets up standard input, output and error and the descriptor for the answer, and closes all others
// of the parent, above all its database, except those of its snapshots. First copies them to higher
// numbers, because each may have one of the four target numbers now.
void arrange_descriptors(int input, int output, int answer_end) {
  const int in = fcntl(input, F_DUPFD, 10);
  const int out = fcntl(output, F_DUPFD, 10);
  const int back = fcntl(answer_end, F_DUPFD, 10);
  dup2(in, STDIN_FILENO);
  dup2(out, STDOUT_FILENO);
  dup2(out, STDERR_FILENO);
  dup2(back, kAnswer);
  static_assert(kAnswer <= guests::kLastReservedDescriptor);
  unsigned first = kAnswer + 1;
  for (const int kept : guests::real_descriptors()) {
    if (std::cmp_less(first, kept)) {
      close_range(first, static_cast<unsigned>(kept) - 1, 0);
    }
    first = static_cast<unsigned>(kept) + 1;
  }
  close_range(first, ~0U, 0);
}

// Starts this program again. Allocated memory is filled with another value, so that a read of
// uninitialised memory changes the digest. glibc and jemalloc each have a variable for that.
[[noreturn]] void execute(const std::vector<std::string>& program) {
  std::vector<std::string> words = program;
  std::vector<char*> arguments(words.size() + 1);
  std::ranges::transform(words, arguments.begin(), [](std::string& word) { return word.data(); });
  std::string fill_glibc = "MALLOC_PERTURB_=165";
  std::string fill_jemalloc = "MALLOC_CONF=junk:true";
  std::vector<char*> environment{fill_glibc.data(), fill_jemalloc.data()};
  for (char** entry = environ; *entry != nullptr; ++entry) {
    environment.push_back(*entry);
  }
  environment.push_back(nullptr);
  execve("/proc/self/exe", arguments.data(), environment.data());
  traces::send_answer(STDERR_FILENO, "drawproof: this program cannot be started again\n");
  _exit(127);
}

}  // namespace

void answer_and_exit(const std::function<std::string()>& work) noexcept {
  const std::string text = work();
  const std::uint64_t size = text.size();
  std::string length(sizeof size, '\0');
  std::memcpy(length.data(), &size, sizeof size);
  traces::send_answer(answer_descriptor(), length);
  traces::send_answer(answer_descriptor(), text);
  _exit(0);
}

void serve_request(const std::function<std::string(const std::string& request)>& work) {
  fuzz::report_crashes();
  const std::string request = input::read_text(std::cin, "request", traces::kTraceLimit_bytes);
  fuzz::disorder_heap(kDisorder);
  answer_and_exit([&] { return work(request); });
}

WorkerProcess start_worker_process(const Job& job) {
  const bool is_new_program = !job.program.empty();
  const int input =
      is_new_program ? memory_file(job.request) : open("/dev/null", O_RDONLY | O_CLOEXEC);
  std::array<int, 2> output{};
  if (pipe2(output.data(), O_CLOEXEC) != 0) {
    fail("pipe");
  }
  const traces::Child started = traces::start_child([&](int answer_end) {
    (void)std::signal(SIGINT, SIG_IGN);  // the parent handles Ctrl-C
    (void)std::signal(SIGTERM, SIG_DFL);
    answer_descriptor() = job.is_isolated ? kAnswer : answer_end;
    if (job.is_isolated) {
      arrange_descriptors(input, output[1], answer_end);
      if (is_new_program) {
        execute(job.program);
      }
      fuzz::report_crashes();
    }
    if (job.changes_memory_layout) {
      fuzz::disorder_heap(kDisorder);
    }
    answer_and_exit(job.work);
  });
  close(input);
  close(output[1]);
  fcntl(started.answer, F_SETFL, O_NONBLOCK);
  fcntl(output[0], F_SETFL, O_NONBLOCK);
  return {.pid = started.pid, .answer = started.answer, .output = output[0]};
}

}  // namespace runs
