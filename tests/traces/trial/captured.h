// Runs the command line of a trial in this process, and keeps what it prints.
#pragma once

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "traces/trial/program.h"

namespace trial_test {

// Returns the exit code.
inline int run_captured(const trial::Trial& trial, std::vector<std::string> words, std::string& out,
                        std::string& err) {
  words.insert(words.begin(), trial.name);
  std::vector<char*> arguments;
  arguments.reserve(words.size());
  for (std::string& word : words) {
    arguments.push_back(word.data());
  }
  testing::internal::CaptureStdout();
  testing::internal::CaptureStderr();
  const int code = trial::run_program(static_cast<int>(arguments.size()), arguments.data(), trial);
  out = testing::internal::GetCapturedStdout();
  err = testing::internal::GetCapturedStderr();
  return code;
}

}  // namespace trial_test
