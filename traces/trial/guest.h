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

// What it prints becomes part of the story, line by line, and so does how it ends or hangs. `run`
// must outlive the host.
inline guests::Program told(Run& run, guests::Program program, OnLine on_line = {}) {
  program.on_output = [&run, on_line = std::move(on_line), then = std::move(program.on_output),
                       line = std::string()](simnet::Host& host, std::string_view text) mutable {
    for (const char c : text) {
      if (c != '\n') {
        line += c;
        continue;
      }
      const std::string whole = std::exchange(line, {});
      run.tell(host, "prints \"" + whole + "\"");
      if (on_line) {
        on_line(host, whole);
      }
    }
    if (then) {
      then(host, text);
    }
  };
  program.on_exit = [&run, then = std::move(program.on_exit)](simnet::Host& host, int code) {
    run.tell(host, "ends with code " + std::to_string(code));
    if (then) {
      then(host, code);
    }
  };
  program.on_hang = [&run, then = std::move(program.on_hang)](simnet::Host& host,
                                                              const std::string& where) {
    run.tell(host, "hangs, because its threads wait for each other: " + where);
    if (then) {
      then(host, where);
    }
  };
  program.on_process_fault = [&run, then = std::move(program.on_process_fault)](
                                 simnet::Host& host, simnet::ProcessFault fault,
                                 const std::string& process) {
    const char* const what = fault == simnet::ProcessFault::kill ? " killed" : " paused";
    run.tell(host, "has its process " + process + what);
    if (then) {
      then(host, fault, process);
    }
  };
  return program;
}

// The same, for Machine::program.
inline simnet::Host::Program guest(Run& run, guests::Program program, OnLine on_line = {}) {
  program.restart = program.restart.value_or(guests::Restart::on_failure);
  return guests::run(told(run, std::move(program), std::move(on_line)));
}

}  // namespace trial
