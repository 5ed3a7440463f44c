// The command line of a trial:
//
//   int main(int count, char** arguments) { return trial::run_program(count, arguments, kShop); }
//
// docs/reference/trials.md describes its commands.
#pragma once

#include <string>

#include "traces/trial/play.h"
#include "traces/trial/trial.h"

namespace trial {

// Returns the exit code (traces/terminal/exit_code.h).
int run_program(int count, char** arguments, const Trial& trial);

// What to print of a run.
struct Shown {
  std::string from = {};  // virtual seconds; empty: no limit
  std::string until = {};
  std::string follow = {};  // only lines with this text; empty: all
  std::string color = "auto";
  bool quiet = false;   // no lines at all
  bool live = false;    // what machines tell also goes to standard error at once
  bool verify = false;  // a run that differs from its trace has the exit code 4
};

// Makes one run in this process, and prints what happens and whether it holds. Returns the exit
// code.
int show(const Trial& trial, Play how, const Shown& shown = {});

}  // namespace trial
