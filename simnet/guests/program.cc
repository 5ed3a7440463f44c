#include "simnet/guests/program.h"

#include <sys/resource.h>

#include <cstdio>

#ifdef DRAWPROOF_KERNEL
#include "simnet/guests/kernel/files/shared_folders.h"
#include "simnet/guests/kernel/kernel.h"
#include "simnet/guests/kernel/memory/images.h"
#endif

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

#ifdef DRAWPROOF_KERNEL

namespace {

// Guests keep real files open.
void allow_many_descriptors() {
  rlimit limit{};
  if (::getrlimit(RLIMIT_NOFILE, &limit) == 0 && limit.rlim_cur < limit.rlim_max) {
    limit.rlim_cur = limit.rlim_max;
    ::setrlimit(RLIMIT_NOFILE, &limit);
  }
}

}  // namespace

std::shared_ptr<Started> start_program(simnet::Host& host, const Program& program) {
  allow_many_descriptors();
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
}

std::string_view assertion_library() { return content_of(kernel::Image::voidstar); }

std::shared_ptr<SharedFolders> make_shared_folders() { return std::make_shared<SharedFolders>(); }

#else

std::shared_ptr<Started> start_program(simnet::Host& /*host*/, const Program& /*program*/) {
  throw std::runtime_error("guests need an x86-64 processor");
}

std::string_view assertion_library() { return {}; }

std::shared_ptr<SharedFolders> make_shared_folders() { return nullptr; }

#endif

}  // namespace guests
