// Files as streams of the C library, which those of C++ use, too.
#include <fcntl.h>
#include <unistd.h>

#include <cstdio>
#include <map>
#include <memory>
#include <string_view>

#include "simnet/guests/modules/calls.h"
#include "simnet/guests/modules/real.h"

namespace guests {

void replace_streams() {}

namespace {

// A stream on a descriptor of a guest, as fopencookie(3) wants it.
struct OpenStream {
  int number;
  std::FILE* file;
  std::uint64_t owner;  // Process::serial()
};
std::map<std::FILE*, const OpenStream*> streams;

// The descriptor. The C library keeps the streams of all guests in one list. Only the guest that
// has opened one may use it; -1 for others.
int number_of(void* stream) {
  const auto* found = static_cast<OpenStream*>(stream);
  const Process* process = Process::current();
  return process != nullptr && process->serial() == found->owner ? found->number : -1;
}

cookie_io_functions_t stream_functions() {
  return {[](void* stream, char* into, std::size_t size) {
            return ::read(number_of(stream), into, size);
          },
          [](void* stream, const char* from, std::size_t size) {
            return ::write(number_of(stream), from, size);
          },
          [](void* stream, off64_t* offset, int whence) {
            *offset = ::lseek(number_of(stream), *offset, whence);
            return *offset < 0 ? -1 : 0;
          },
          [](void* stream) {
            const std::unique_ptr<OpenStream> closed(static_cast<OpenStream*>(stream));
            streams.erase(closed->file);
            return ::close(number_of(stream));
          }};
}

int flags_of(std::string_view mode) {
  const int access = mode.find('+') != mode.npos ? O_RDWR
                     : mode.front() == 'r'       ? O_RDONLY
                                                 : O_WRONLY;
  return access | (mode.front() == 'w' ? O_CREAT | O_TRUNC : 0) |
         (mode.front() == 'a' ? O_CREAT | O_APPEND : 0) |
         (mode.find('x') != mode.npos ? O_EXCL : 0);
}

std::FILE* stream_on(int number, const char* mode) {
  auto stream = std::make_unique<OpenStream>(OpenStream{number, nullptr, Process::current()->serial()});
  std::FILE* file = ::fopencookie(stream.get(), mode, stream_functions());
  stream->file = file;
  streams[file] = stream.release();
  return file;
}

bool is_console(const std::FILE* file) { return file == stdin || file == stdout || file == stderr; }

}  // namespace

void flush_streams(const Process& process) {
  for (const auto& [file, stream] : streams) {
    if (stream->owner == process.serial()) {
      REAL(fflush)(file);
    }
  }
}

}  // namespace guests

using guests::Process;

extern "C" {

std::FILE* fopen(const char* path, const char* mode) {
  if (Process::current() == nullptr) {
    return REAL(fopen)(path, mode);
  }
  const int number = ::open(path, guests::flags_of(mode), 0666);
  return number < 0                          ? nullptr
         : number < guests::kFirstDescriptor ? REAL(fdopen)(number, mode)
                                             : guests::stream_on(number, mode);
}
std::FILE* fopen64(const char* path, const char* mode) { return fopen(path, mode); }
std::FILE* fdopen(int number, const char* mode) noexcept {
  return guests::descriptor_of(number) ? guests::stream_on(number, mode)
                                       : REAL(fdopen)(number, mode);
}
int fileno(std::FILE* file) noexcept {
  const auto found = guests::streams.find(file);
  return found == guests::streams.end() ? REAL(fileno)(file) : found->second->number;
}

int fflush(std::FILE* file) {
  Process* process = Process::current();
  if (process != nullptr && file == nullptr) {
    guests::flush_streams(*process);
    return 0;
  }
  return process != nullptr && guests::is_console(file) ? 0 : REAL(fflush)(file);
}

}  // extern "C"
