// The functions of ../program.h that need the kernel.
#include <sys/resource.h>

#include <cstdio>
#include <system_error>

#include "simnet/guests/kernel/files/shared_folders.h"
#include "simnet/guests/kernel/kernel.h"
#include "simnet/guests/kernel/memory/images.h"
#include "simnet/guests/program.h"

namespace guests {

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

}  // namespace guests
