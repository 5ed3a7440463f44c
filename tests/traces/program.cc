#include "tests/traces/program.h"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <fstream>
#include <sstream>

#include "tests/support/directories.h"

extern char** environ;

namespace cli_test {
namespace {

std::string content_of(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  std::ostringstream text;
  text << file.rdbuf();
  return text.str();
}

// A progress line begins with a percentage or a time: " 67 %  25916 events  ETA 5 s", or
// " 12 s  starting db".
std::string without_progress(const std::string& text) {
  std::string rest;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    if (line.find(" %  ") != 3 && line.find(" s  ") != 3) {
      rest += lines.eof() ? line : line + "\n";
    }
  }
  return rest;
}

// Waits at most a minute until the child has installed a handler for the signal, or has ended. How
// long a program takes to start depends on the build and on the load of the machine.
void wait_for_handler(pid_t child, int signal) {
  const std::string mask_label = "\nSigCgt:";
  for (int waited_ms = 0; waited_ms < 60'000; waited_ms += 10) {
    const std::string status = content_of("/proc/" + std::to_string(child) + "/status");
    const std::size_t mask_at = status.find(mask_label);
    if (mask_at == std::string::npos || status.find("\nState:\tZ") != std::string::npos) {
      return;
    }
    const std::uint64_t caught =
        std::stoull(status.substr(mask_at + mask_label.size()), nullptr, 16);
    if (((caught >> (signal - 1)) & 1) != 0) {
      return;
    }
    usleep(10'000);
  }
}

std::vector<std::string> environment_with(const std::string& temporary) {
  std::vector<std::string> result;
  for (char** each = environ; *each != nullptr; ++each) {
    const std::string entry = *each;
    if (temporary.empty() || !entry.starts_with("TMPDIR=")) {
      result.push_back(entry);
    }
  }
  if (!temporary.empty()) {
    result.push_back("TMPDIR=" + temporary);
  }
  return result;
}

std::vector<char*> pointers(std::vector<std::string>& words) {
  std::vector<char*> result;
  for (std::string& word : words) {
    result.push_back(word.data());
  }
  result.push_back(nullptr);
  return result;
}

}  // namespace

Ended run_program(const std::string& program, const std::vector<std::string>& arguments, int signal,
                  std::chrono::milliseconds patience, const Where& where) {
  // Files rather than pipes: nothing to read while the child runs.
  const Folder outputs;
  const std::string out = outputs.path() + "/out";
  const std::string err = outputs.path() + "/err";
  posix_spawn_file_actions_t actions;
  posix_spawn_file_actions_init(&actions);
  posix_spawn_file_actions_addopen(&actions, 0, "/dev/null", O_RDONLY, 0);
  posix_spawn_file_actions_addopen(&actions, 1, out.c_str(), O_WRONLY | O_CREAT, 0600);
  posix_spawn_file_actions_addopen(&actions, 2, err.c_str(), O_WRONLY | O_CREAT, 0600);
  // A run that fails writes to the folder in which it was started.
  const std::string& folder = where.folder.empty() ? outputs.path() : where.folder;
  posix_spawn_file_actions_addchdir_np(&actions, folder.c_str());
  std::vector<std::string> words{program};
  words.insert(words.end(), arguments.begin(), arguments.end());
  std::vector<std::string> environment = environment_with(where.temporary);
  pid_t child = 0;
  const int error = posix_spawn(&child, program.c_str(), &actions, nullptr, pointers(words).data(),
                                pointers(environment).data());
  posix_spawn_file_actions_destroy(&actions);
  Ended ended;
  if (error != 0) {
    ADD_FAILURE() << program << " cannot be started";
    return ended;
  }
  if (signal == SIGINT) {
    wait_for_handler(child, signal);
  }
  if (signal != 0) {
    usleep(static_cast<useconds_t>(patience.count() * 1000));
    kill(child, signal);
  }
  int status = 0;
  waitpid(child, &status, 0);
  ended.code = WIFEXITED(status) ? WEXITSTATUS(status) : -1;
  ended.signal = WIFSIGNALED(status) ? WTERMSIG(status) : 0;
  ended.out = content_of(out);
  ended.err = without_progress(content_of(err));
  return ended;
}

std::string drawproof() { return support::build_directory() + "/drawproof"; }

Ended run_drawproof(const std::vector<std::string>& arguments) {
  return run_program(drawproof(), arguments);
}

void expect_refused(const std::vector<std::string>& arguments, const std::string& expected) {
  const Ended ended = run_drawproof(arguments);
  EXPECT_EQ(ended.code, 2) << expected << "\n" << ended.out.substr(0, 500) << ended.err;
  EXPECT_EQ(ended.signal, 0) << expected;
  EXPECT_EQ(ended.out, "") << expected;
  EXPECT_EQ(lines_in(ended.err), 1u) << ended.err;
  EXPECT_TRUE(ended.err.starts_with("drawproof: ")) << ended.err;
  EXPECT_NE(ended.err.find(expected), std::string::npos) << ended.err << "\nexpected " << expected;
  EXPECT_LT(ended.err.size(), 1000u);
}

std::size_t lines_in(const std::string& text) {
  return static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n'));
}

std::string last_line(const std::string& text) {
  const std::string body = text.ends_with('\n') ? text.substr(0, text.size() - 1) : text;
  return body.substr(body.rfind('\n') + 1);
}

std::string after(const std::string& text, const std::string& label) {
  const std::size_t at = text.find(label);
  if (at == std::string::npos) {
    return {};
  }
  const std::size_t start = at + label.size();
  return text.substr(start, text.find('\n', start) - start);
}

}  // namespace cli_test
