// Guests (simnet/guests) in a trial.
#pragma once

#include <functional>
#include <string>
#include <utility>

#include "simnet/guests/program.h"
#include "traces/trial/run.h"

namespace trial {

// Called with each line that a guest prints, without its end.
using OnLine = std::function<void(simnet::Host&, const std::string& line)>;

// What it prints becomes part of the story, line by line, and so does how it ends or hangs, and
// each gap of the simulation that it meets. `on_rest` gets what it has printed after its last line
// break, when it exits. `run` must outlive the host.
guests::Program told(Run& run, guests::Program program, OnLine on_line = {}, OnLine on_rest = {});

// The same, for Machine::program.
inline simnet::Host::Program guest(Run& run, guests::Program program, OnLine on_line = {}) {
  program.restart = program.restart.value_or(guests::Restart::on_failure);
  return guests::run(told(run, std::move(program), std::move(on_line)));
}

}  // namespace trial
