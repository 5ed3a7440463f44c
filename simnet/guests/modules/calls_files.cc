// Open files.
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>

#include "simnet/guests/modules/calls.h"
#include "simnet/guests/modules/file.h"
#include "simnet/guests/modules/paths.h"
#include "simnet/guests/modules/real.h"

namespace guests {

void replace_files() {}

namespace {

// Returns the file that a guest means, or null.
std::shared_ptr<File> file_of(int number) { return kind_of<File>(number); }

int sync(int number) {
  if (const auto file = file_of(number)) {
    return told(file->sync());
  }
  if (!kind_of<Directory>(number)) {
    return told(-EINVAL);
  }
  simnet::Disk& disk = Process::current()->host().disk();
  const Thread::Outside outside;
  return told(error_of(disk.sync_names()));
}

// A copy in memory. SQLite's file "-shm" is shared by the connections of one process and means
// nothing after it; others that share what they write this way would lose it.
void* map(File& file, std::size_t size, int protection, int flags, off_t offset) {
  if ((flags & MAP_SHARED) != 0 && (protection & PROT_WRITE) != 0 &&
      !file.path().ends_with("-shm")) {
    refuse(*Process::current(), "mmap() to write to " + file.path());
  }
  void* memory =
      REAL(mmap)(nullptr, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (memory != MAP_FAILED) {
    const std::array<iovec, 1> into{iovec{memory, size}};
    file.read_at(into, offset);
  }
  return memory;
}

}  // namespace
}  // namespace guests

using guests::file_of;
using guests::told;

extern "C" {

off_t lseek(int number, off_t offset, int whence) noexcept {
  const auto file = file_of(number);
  return file                            ? told(file->seek(offset, whence))
         : guests::descriptor_of(number) ? told<off_t>(-ESPIPE)
                                         : REAL(lseek)(number, offset, whence);
}
off64_t lseek64(int number, off64_t offset, int whence) noexcept {
  return lseek(number, offset, whence);
}
ssize_t pread(int number, void* into, std::size_t size, off_t offset) {
  const auto file = file_of(number);
  const std::array<iovec, 1> memory{iovec{into, size}};
  return file ? told(file->read_at(memory, offset)) : REAL(pread)(number, into, size, offset);
}
ssize_t pread64(int number, void* into, std::size_t size, off64_t offset) {
  return pread(number, into, size, offset);
}
ssize_t pwrite(int number, const void* from, std::size_t size, off_t offset) {
  const auto file = file_of(number);
  const std::array<iovec, 1> memory{iovec{const_cast<void*>(from), size}};
  return file ? told(file->write_at(memory, offset)) : REAL(pwrite)(number, from, size, offset);
}
ssize_t pwrite64(int number, const void* from, std::size_t size, off64_t offset) {
  return pwrite(number, from, size, offset);
}

int fsync(int number) {
  return guests::descriptor_of(number) ? guests::sync(number) : REAL(fsync)(number);
}
int fdatasync(int number) {
  return guests::descriptor_of(number) ? guests::sync(number) : REAL(fdatasync)(number);
}
int ftruncate(int number, off_t size) noexcept {
  const auto file = file_of(number);
  return file ? told(file->truncate(size)) : REAL(ftruncate)(number, size);
}
int ftruncate64(int number, off64_t size) noexcept { return ftruncate(number, size); }
int posix_fallocate(int number, off_t offset, off_t size) {
  const auto file = file_of(number);
  if (!file) {
    return REAL(posix_fallocate)(number, offset, size);
  }
  return file->size() >= offset + size ? 0 : -file->truncate(offset + size);
}

int fstat(int number, struct stat* into) noexcept {
  const auto file = file_of(number);
  const auto directory = guests::kind_of<guests::Directory>(number);
  if (!file && !directory) {
    if (!guests::descriptor_of(number)) {
      return REAL(fstat)(number, into);
    }
    *into = {};
    into->st_mode = S_IFSOCK | 0600;
    return 0;
  }
  guests::describe(*guests::Process::current(), file ? file->path() : directory->path(),
                   file ? guests::Place::file : guests::Place::directory, file ? file->size() : 0,
                   *into);
  return 0;
}
int fstat64(int number, struct stat64* into) noexcept {
  return fstat(number, reinterpret_cast<struct stat*>(into));
}

// Whoever gets this error copies the bytes himself.
ssize_t sendfile(int to, int from, off_t* offset, std::size_t size) noexcept {
  return guests::descriptor_of(to) || guests::descriptor_of(from)
             ? told<ssize_t>(-EINVAL)
             : REAL(sendfile)(to, from, offset, size);
}
ssize_t sendfile64(int to, int from, off64_t* offset, std::size_t size) noexcept {
  return sendfile(to, from, offset, size);
}
ssize_t copy_file_range(int from, off64_t* from_offset, int to, off64_t* to_offset,
                        std::size_t size, unsigned int flags) {
  return guests::descriptor_of(to) || guests::descriptor_of(from)
             ? told<ssize_t>(-EINVAL)
             : REAL(copy_file_range)(from, from_offset, to, to_offset, size, flags);
}

// A host has one process, so nobody else holds a lock.
int flock(int number, int operation) noexcept {
  return file_of(number) ? 0 : REAL(flock)(number, operation);
}

void* mmap(void* where, std::size_t size, int protection, int flags, int number,
           off_t offset) noexcept {
  const auto file = (flags & MAP_ANONYMOUS) != 0 ? nullptr : file_of(number);
  return file ? guests::map(*file, size, protection, flags, offset)
              : REAL(mmap)(where, size, protection, flags, number, offset);
}
void* mmap64(void* where, std::size_t size, int protection, int flags, int number,
             off64_t offset) noexcept {
  return mmap(where, size, protection, flags, number, offset);
}

}  // extern "C"
