#include "simnet/guests/program.h"

#include <cstdio>

namespace guests {

simnet::Host::Program run(Program program) {
  program.on_exit = [told = std::move(program.on_exit), restart = program.restart](
                        simnet::Host& host, int code) {
    if (told) {
      told(host, code);
    }
    if (restart == Restart::always || (restart == Restart::on_failure && code != 0)) {
      host.request_stop("");
    }
  };
  return [program = std::move(program),
          has_run = false](simnet::Host& host) mutable -> std::shared_ptr<void> {
    try {
      const std::shared_ptr<void> started = start_program(host, program);
      has_run = true;
      return started;
    } catch (const std::runtime_error& error) {
      if (has_run) {  // it has damaged its own files
        host.aborted(std::string("it cannot start again: ") + error.what());
        return nullptr;
      }
      std::fprintf(stderr, "guests: %s cannot run: %s\n", program.file.c_str(), error.what());
      std::_Exit(2);
    }
  };
}

// Otherwise kernel/start.cc defines these.
#ifndef DRAWPROOF_KERNEL

std::shared_ptr<Started> start_program(simnet::Host& /*host*/, const Program& /*program*/) {
  throw std::runtime_error("guests need an x86-64 processor");
}

std::string_view assertion_library() { return {}; }

std::shared_ptr<SharedFolders> make_shared_folders() { return nullptr; }

#endif

}  // namespace guests
