#include "simnet/containers/images/engine.h"

#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <chrono>
#include <csignal>
#include <vector>

#include "system/input/input.h"

namespace images {
namespace {

struct EngineAnswer {
  bool has_succeeded = false;
  std::string output;
};

// False: it has been silent for too long.
bool read_output(int descriptor, std::chrono::milliseconds timeout, std::string& output) {
  constexpr std::size_t kKept_bytes = 4096;
  std::array<char, kKept_bytes> buffer{};
  for (pollfd wanted{.fd = descriptor, .events = POLLIN, .revents = 0};
       ::poll(&wanted, 1, static_cast<int>(timeout.count())) > 0;) {
    const ssize_t count = ::read(descriptor, buffer.data(), buffer.size());
    if (count <= 0) {
      return true;
    }
    output.append(buffer.data(), output.size() < kKept_bytes ? static_cast<std::size_t>(count) : 0);
  }
  return false;
}

// `stream`: the one whose output is kept. No shell sees the words.
EngineAnswer run_engine(std::vector<std::string> words, int stream,
                        std::chrono::milliseconds timeout) {
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) {
    return {};
  }
  posix_spawn_file_actions_t actions{};
  ::posix_spawn_file_actions_init(&actions);
  for (const int number : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) {
    ::posix_spawn_file_actions_addopen(&actions, number, "/dev/null", O_RDWR, 0);
  }
  ::posix_spawn_file_actions_adddup2(&actions, ends[1], stream);
  std::vector<char*> arguments;
  arguments.reserve(words.size() + 1);
  for (std::string& word : words) {
    arguments.push_back(word.data());
  }
  arguments.push_back(nullptr);
  pid_t child = 0;
  const bool has_started =
      ::posix_spawnp(&child, arguments.front(), &actions, nullptr, arguments.data(), environ) == 0;
  ::posix_spawn_file_actions_destroy(&actions);
  ::close(ends[1]);
  EngineAnswer answer;
  if (has_started) {
    if (!read_output(ends[0], timeout, answer.output)) {
      ::kill(child, SIGKILL);
    }
    int status = 0;
    answer.has_succeeded = ::waitpid(child, &status, 0) == child && status == 0;
  }
  ::close(ends[0]);
  answer.output.erase(answer.output.find_last_not_of(" \r\n") + 1);
  return answer;
}

}  // namespace

std::optional<std::string> id_in_engine(const std::string& engine, const std::string& name) {
  const EngineAnswer answer = run_engine({engine, "image", "inspect", "--format", "{{.Id}}", name},
                                         STDOUT_FILENO, std::chrono::seconds(20));
  return answer.has_succeeded && !answer.output.empty() ? std::optional(answer.output)
                                                        : std::nullopt;
}

void save_from_engine(const std::string& engine, const std::string& name, const std::string& file) {
  const EngineAnswer answer =
      run_engine({engine, "save", "--output", file, name}, STDERR_FILENO, std::chrono::minutes(30));
  if (!answer.has_succeeded) {
    throw input::InputError(engine + " save " + name + " has failed: " + answer.output);
  }
}

}  // namespace images
