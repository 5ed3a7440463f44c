#include "simnet/guests/program.h"

#include <sys/resource.h>

#include <cstdio>

#include "simnet/guests/elf_file.h"
#include "simnet/guests/modules/process.h"
#ifdef DRAWPROOF_KERNEL
#include "simnet/guests/kernel/kernel.h"
#endif

namespace guests {
namespace {

// Guests keep real files open, and each start of a module keeps one until this real process ends.
void allow_many_descriptors() {
  rlimit limit{};
  if (::getrlimit(RLIMIT_NOFILE, &limit) == 0 && limit.rlim_cur < limit.rlim_max) {
    limit.rlim_cur = limit.rlim_max;
    ::setrlimit(RLIMIT_NOFILE, &limit);
  }
}

std::shared_ptr<void> start(simnet::Host& host, const Program& program) {
  allow_many_descriptors();
  const ElfFile file(program.file);
  if (file.is_library()) {
    auto process = std::make_shared<Process>(host, program);
    process->start();
    return process;
  }
#ifdef DRAWPROOF_KERNEL
  try {
    return std::make_shared<kernel::Kernel>(host, program);
  } catch (const kernel::BadProgram& bad) {
    throw std::runtime_error(bad.why);
  } catch (const kernel::Refusal& refusal) {
    std::fprintf(stderr, "guests: %s cannot be started %s\n", program.file.c_str(),
                 refusal.how.c_str());
    std::_Exit(2);
  } catch (const kernel::Failure& failure) {
    throw std::system_error(failure.error, std::generic_category());
  }
#else
  throw std::runtime_error("on this processor only modules run, which drawproof_guest() makes");
#endif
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
