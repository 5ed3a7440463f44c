// The command line of a trial:
//
//   int main(int count, char** arguments) { return trial::run_program(count, arguments, kShop); }
//
// docs/reference/trials.md describes its commands.
#pragma once

#include <string>

#include "traces/commands/replay.h"
#include "traces/trial/play.h"
#include "traces/trial/trial.h"

namespace trial {

// Returns the exit code (properties/engine/runs/exit_code.h).
int run_program(int count, char** arguments, const Trial& trial);

using commands::Shown;

// Makes one run in this process, and prints what happens and whether it holds. Returns the exit
// code.
int show(const Trial& trial, Play how, const Shown& shown = {});

}  // namespace trial
