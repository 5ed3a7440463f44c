#include "simnet/guests/kernel/real_descriptor.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include "simnet/guests/kernel/failure.h"
#include "simnet/guests/real_state.h"

namespace guests::kernel {

RealDescriptor::RealDescriptor(int result) : number_(result) {
  if (result >= 0 && result <= kLastReservedDescriptor) {  // stubs and workers get others there
    number_ = ::fcntl(result, F_DUPFD_CLOEXEC, kLastReservedDescriptor + 1);
    ::close(result);
  }
  if (number_ < 0 && (errno == EMFILE || errno == ENFILE)) {
    throw Refusal{"for more real files than `ulimit -n` allows all guests together"};
  }
  require(number_ >= 0, errno);
  real_descriptors().insert(number_);
}

RealDescriptor::~RealDescriptor() {
  if (number_ >= 0) {
    real_descriptors().erase(number_);
    ::close(number_);
  }
}

RealDescriptor memory_file(std::size_t bytes) {
  RealDescriptor file(::memfd_create("drawproof", MFD_CLOEXEC | MFD_ALLOW_SEALING));
  require(::ftruncate(file.number(), static_cast<off_t>(bytes)) == 0, ENOMEM);
  return file;
}

RealDescriptor sealed_file(std::string_view content) {
  RealDescriptor file = memory_file(0);
  require(::write(file.number(), content.data(), content.size()) == std::ssize(content), ENOMEM);
  ::fcntl(file.number(), F_ADD_SEALS, F_SEAL_WRITE | F_SEAL_SHRINK | F_SEAL_GROW);
  return file;
}

}  // namespace guests::kernel
