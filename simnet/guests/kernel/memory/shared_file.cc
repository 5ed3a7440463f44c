#include "simnet/guests/kernel/memory/shared_file.h"

#include <sys/sendfile.h>
#include <sys/stat.h>
#include <unistd.h>

namespace guests::kernel {
namespace {

struct stat real_status(const RealDescriptor& file) {
  struct stat status{};
  ::fstat(file.number(), &status);
  return status;
}

}  // namespace

SharedFile::SharedFile(std::shared_ptr<StubGroup> group, std::string shown, std::size_t bytes)
    : MemoryFile(std::move(shown), memory_file(bytes)),
      host(group->running_host()),
      group_(std::move(group)) {
  group_->files.push_back(this);
}

SharedFile::~SharedFile() { std::erase(group_->files, this); }

std::size_t SharedFile::size() const {
  return static_cast<std::size_t>(real_status(descriptor).st_size);
}

std::size_t SharedFile::used_bytes() const {
  return static_cast<std::size_t>(real_status(descriptor).st_blocks) * S_BLKSIZE;
}

// It leaves out the holes, which are most of a database's buffers.
void SharedFile::switch_to_copy() {
  const int original = descriptor.number();
  const RealDescriptor copy = memory_file(size());
  for (off_t at = ::lseek(original, 0, SEEK_DATA); at >= 0; at = ::lseek(original, at, SEEK_DATA)) {
    const off_t end = ::lseek(original, at, SEEK_HOLE);
    require(end > at && ::lseek(copy.number(), at, SEEK_SET) == at, EIO);
    while (at < end) {
      require(::sendfile(copy.number(), original, &at, static_cast<std::size_t>(end - at)) > 0,
              ENOMEM);
    }
  }
  require(errno == ENXIO, EIO);  // there is no more data
  switch_to(copy);
}

void SharedFile::switch_to(const RealDescriptor& other) {
  require(::dup3(other.number(), descriptor.number(), O_CLOEXEC) >= 0, EIO);
}

}  // namespace guests::kernel
