// Starts a guest of either kind. Whoever links this gets the modules' replacements of the C
// library.
#include <cstdio>

#include "simnet/guests/elf_file.h"
#include "simnet/guests/modules/process.h"
#include "simnet/guests/program.h"

namespace guests {
namespace {

std::shared_ptr<void> start(simnet::Host& host, const Program& program) {
  if (!ElfFile(program.file).is_library()) {
    return start_program(host, program);
  }
  allow_many_descriptors();
  auto process = std::make_shared<Process>(host, program);
  process->start();
  return process;
}

}  // namespace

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
      const std::shared_ptr<void> started = start(host, program);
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

}  // namespace guests
