// A system as code that knows only seeds sees it (subject.h), and the two ways in which a worker
// gives its result.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "traces/runs/ending.h"

namespace fuzz {

struct Aiming;

// How to make runs.
struct Subject {
  // Makes a run. It is called only in a fork of this process.
  std::function<Result(const Task&)> run;
  // The arguments, argv[0] included, with which this program is started again for second runs. It
  // must then call serve(). Empty: second runs are forks too, with a changed memory layout
  // (heap.h).
  std::vector<std::string> program;
  // Returns what that process reads from its standard input.
  std::function<std::string(const Task&)> request;
  // The rest is for the search (traces/search/seeds/guide.h).
  bool forks = false;  // `run` honours Task::forks
  // The trace of a branch whose process died; empty: there can be none.
  std::function<std::string(const Task&, const std::string& message)> trace_of_dead = {};
  // Called in this process before the fork for a task, which inherits what it does. May be empty.
  std::function<void(const Task&)> prepare = {};
  // Not null: `run` honours Task::aimed.
  std::shared_ptr<const Aiming> aiming = {};
  // Called in this process when its workers have ended, to free what `prepare` made. May be empty.
  std::function<void()> finish = {};
};

// The body of a process that was started with Subject::program. Changes the memory layout, calls
// `run` with the text from standard input, sends the result to the parent and ends the process.
[[noreturn]] void serve(const std::function<Result(const std::string& request)>& run);

// In a worker: sends the result and ends the process, without returning from Subject::run.
[[noreturn]] void answer_now(const Result& result);

}  // namespace fuzz
