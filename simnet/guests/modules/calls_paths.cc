// Files by their names.
#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cstdarg>
#include <cstdio>
#include <cstring>
#include <set>
#include <string>

#include "simnet/guests/modules/calls.h"
#include "simnet/guests/modules/file.h"
#include "simnet/guests/name_order.h"
#include "simnet/guests/modules/paths.h"
#include "simnet/guests/modules/real.h"

namespace guests {

void replace_paths() {}

namespace {

// Whether it is a file of the real machine that is only read.
bool real_open(Process& process, const std::string& path, int flags) {
  if (path.starts_with("/proc/sys/kernel/random/")) {
    refuse(process, "open(\"" + path + "\")");
  }
  const bool reads = (flags & (O_ACCMODE | O_CREAT | O_TRUNC)) == O_RDONLY;
  return reads && !path.starts_with("/dev/") && place_of(process, path) == Place::real;
}

int open_at(int at, const char* path, int flags, unsigned mode) {
  Process* process = Process::current();
  if (process == nullptr) {
    return REAL(openat)(at, path, flags, mode);
  }
  const std::string whole = absolute(*process, at, path);
  if (real_open(*process, whole, flags)) {
    return process->add_real(REAL(openat)(AT_FDCWD, whole.c_str(), flags, mode));
  }
  const int number = open_simulated(*process, whole, flags);
  const bool reads = (flags & (O_ACCMODE | O_CREAT)) == O_RDONLY;
  // The path may be relative to where the real program was started.
  return number == -ENOENT && *path != '/' && reads
             ? process->add_real(REAL(openat)(AT_FDCWD, path, O_RDONLY | O_CLOEXEC))
             : told(number);
}

enum class Asked {
  answered,  // it is on the disk
  missing,   // it is nowhere
  real,      // the real machine has to be asked
};
Asked stat_at(int at, const char* path, struct stat* into) {
  Process* process = Process::current();
  if (process == nullptr || into == nullptr) {
    return Asked::real;
  }
  const std::string whole = absolute(*process, at, path);
  const Place place = place_of(*process, whole);
  if (place == Place::nothing && *path == '/') {
    errno = ENOENT;
    return Asked::missing;
  }
  if (place != Place::file && place != Place::directory) {
    return Asked::real;
  }
  const auto* image = process->host().disk().image(whole);
  describe(*process, whole, place, image == nullptr ? 0 : static_cast<off_t>(image->size()), *into);
  return Asked::answered;
}

// Returns what stat_at() says, or else what `real` does.
template <class Real>
int answer(int at, const char* path, struct stat* into, Real real) {
  const Asked asked = stat_at(at, path, into);
  return asked == Asked::real ? real() : asked == Asked::answered ? 0 : -1;
}

// What opendir(3) has returned to a guest.
struct Listing {
  std::vector<std::string> names;
  std::size_t next = 0;
  dirent entry{};
};
constexpr char kListing[] = "a listing of a guest";
struct Marked {
  const char* mark = kListing;
  Listing listing;
  int number = -1;  // its descriptor
};
Marked* marked(DIR* directory) {
  auto* found = reinterpret_cast<Marked*>(directory);
  return Process::current() != nullptr && found->mark == kListing ? found : nullptr;
}

// The names on the disk, and those of the real machine that a guest has not removed.
DIR* list(Process& process, const std::string& path, int number) {
  std::set<std::string> names;
  for (std::string& name : names_in(process, path)) {
    names.insert(std::move(name));
  }
  DIR* real = REAL(opendir)(path.c_str());
  while (const dirent* entry = real == nullptr ? nullptr : REAL(readdir)(real)) {
    const std::string name = entry->d_name;
    const Place place =
        name == "." || name == ".." ? Place::nothing : place_of(process, path + "/" + name);
    if (place == Place::real || place == Place::real_folder) {
      names.insert(name + (place == Place::real_folder ? "/" : ""));
    }
  }
  if (real != nullptr) {
    REAL(closedir)(real);
  }
  auto* opened = new Marked;
  opened->listing.names.assign(names.begin(), names.end());
  shuffle_names(process.host(), opened->listing.names);
  opened->number = number;
  return reinterpret_cast<DIR*>(opened);
}

}  // namespace
}  // namespace guests

using guests::Process;
using guests::told;

extern "C" {

// ---- Opening

int openat(int at, const char* path, int flags, ...) {
  va_list arguments;
  va_start(arguments, flags);
  const auto mode = va_arg(arguments, unsigned int);
  va_end(arguments);
  return guests::open_at(at, path, flags, mode);
}
int open(const char* path, int flags, ...) {
  va_list arguments;
  va_start(arguments, flags);
  const auto mode = va_arg(arguments, unsigned int);
  va_end(arguments);
  return guests::open_at(AT_FDCWD, path, flags, mode);
}
int open64(const char* path, int flags, ...) {
  va_list arguments;
  va_start(arguments, flags);
  const auto mode = va_arg(arguments, unsigned int);
  va_end(arguments);
  return guests::open_at(AT_FDCWD, path, flags, mode);
}
int openat64(int at, const char* path, int flags, ...) {
  va_list arguments;
  va_start(arguments, flags);
  const auto mode = va_arg(arguments, unsigned int);
  va_end(arguments);
  return guests::open_at(at, path, flags, mode);
}
int creat(const char* path, mode_t mode) {
  return guests::open_at(AT_FDCWD, path, O_CREAT | O_WRONLY | O_TRUNC, mode);
}
// As libraries call them that were compiled with _FORTIFY_SOURCE.
int __open_2(const char* path, int flags) { return guests::open_at(AT_FDCWD, path, flags, 0); }
int __open64_2(const char* path, int flags) { return guests::open_at(AT_FDCWD, path, flags, 0); }

int mkstemp(char* pattern) {
  Process* process = Process::current();
  if (process == nullptr) {
    return REAL(mkstemp)(pattern);
  }
  constexpr char kLetters[] = "abcdefghijklmnopqrstuvwxyz";
  for (char* end = pattern + std::strlen(pattern) - 6; *end != '\0'; ++end) {
    *end = kLetters[process->host().random("mkstemp") % 26];
  }
  return guests::open_at(AT_FDCWD, pattern, O_CREAT | O_EXCL | O_RDWR, 0600);
}

// ---- What is there

int stat(const char* path, struct stat* into) noexcept {
  return guests::answer(AT_FDCWD, path, into, [&] { return REAL(stat)(path, into); });
}
int lstat(const char* path, struct stat* into) noexcept {
  return guests::answer(AT_FDCWD, path, into, [&] { return REAL(lstat)(path, into); });
}
int fstatat(int at, const char* path, struct stat* into, int flags) noexcept {
  return guests::answer(at, path, into, [&] { return REAL(fstatat)(at, path, into, flags); });
}
int stat64(const char* path, struct stat64* into) noexcept {
  return stat(path, reinterpret_cast<struct stat*>(into));
}
int lstat64(const char* path, struct stat64* into) noexcept {
  return lstat(path, reinterpret_cast<struct stat*>(into));
}
int access(const char* path, int mode) noexcept {
  struct stat there {};
  return guests::answer(AT_FDCWD, path, &there, [&] { return REAL(access)(path, mode); });
}

DIR* opendir(const char* path) {
  Process* process = Process::current();
  if (process == nullptr) {
    return REAL(opendir)(path);
  }
  const std::string whole = guests::absolute(*process, AT_FDCWD, path);
  const guests::Place place = guests::place_of(*process, whole);
  if (place != guests::Place::directory && place != guests::Place::real_folder) {
    errno = place == guests::Place::nothing ? ENOENT : ENOTDIR;
    return nullptr;
  }
  return guests::list(*process, whole, process->add(std::make_shared<guests::Directory>(whole)));
}
DIR* fdopendir(int number) {
  const auto directory = guests::kind_of<guests::Directory>(number);
  return directory ? guests::list(*Process::current(), directory->path(), number)
                   : REAL(fdopendir)(number);
}
dirent* readdir(DIR* directory) {
  guests::Marked* marked = guests::marked(directory);
  if (marked == nullptr) {
    return REAL(readdir)(directory);
  }
  guests::Listing& listing = marked->listing;
  if (listing.next == listing.names.size()) {
    return nullptr;
  }
  std::string name = listing.names[listing.next++];
  listing.entry.d_type = name.back() == '/' ? DT_DIR : DT_REG;
  name = name.substr(0, name.find('/')).substr(0, sizeof listing.entry.d_name - 1);
  listing.entry.d_ino = listing.next;
  std::memcpy(listing.entry.d_name, name.c_str(), name.size() + 1);
  return &listing.entry;
}
dirent64* readdir64(DIR* directory) { return reinterpret_cast<dirent64*>(readdir(directory)); }
int closedir(DIR* directory) {
  guests::Marked* marked = guests::marked(directory);
  if (marked == nullptr) {
    return REAL(closedir)(directory);
  }
  ::close(marked->number);
  delete marked;
  return 0;
}
int dirfd(DIR* directory) noexcept {
  const guests::Marked* marked = guests::marked(directory);
  return marked == nullptr ? REAL(dirfd)(directory) : marked->number;
}

// ---- Changes

int mkdir(const char* path, mode_t mode) noexcept {
  Process* process = Process::current();
  return process == nullptr
             ? REAL(mkdir)(path, mode)
             : told(guests::make_directory(*process, guests::absolute(*process, AT_FDCWD, path)));
}
int rmdir(const char* path) noexcept {
  Process* process = Process::current();
  return process == nullptr
             ? REAL(rmdir)(path)
             : told(guests::remove_directory(*process, guests::absolute(*process, AT_FDCWD, path)));
}
int unlinkat(int at, const char* path, int flags) noexcept {
  Process* process = Process::current();
  if (process == nullptr) {
    return REAL(unlinkat)(at, path, flags);
  }
  const std::string whole = guests::absolute(*process, at, path);
  return told((flags & AT_REMOVEDIR) != 0 ? guests::remove_directory(*process, whole)
                                          : guests::remove_file(*process, whole));
}
int unlink(const char* path) noexcept {
  return Process::current() == nullptr ? REAL(unlink)(path) : unlinkat(AT_FDCWD, path, 0);
}
int remove(const char* path) noexcept {
  if (Process::current() == nullptr) {
    return REAL(remove)(path);
  }
  return unlink(path) == 0 ? 0 : errno == EISDIR ? rmdir(path) : -1;
}
int renameat(int from_at, const char* from, int to_at, const char* to) noexcept {
  Process* process = Process::current();
  return process == nullptr
             ? REAL(renameat)(from_at, from, to_at, to)
             : told(guests::rename_file(*process, guests::absolute(*process, from_at, from),
                                        guests::absolute(*process, to_at, to)));
}
int rename(const char* from, const char* to) noexcept {
  return Process::current() == nullptr ? REAL(rename)(from, to)
                                       : renameat(AT_FDCWD, from, AT_FDCWD, to);
}

int mkdirat(int at, const char* path, mode_t mode) noexcept {
  Process* process = Process::current();
  return process == nullptr
             ? REAL(mkdirat)(at, path, mode)
             : told(guests::make_directory(*process, guests::absolute(*process, at, path)));
}
int truncate(const char* path, off_t size) noexcept {
  if (Process::current() == nullptr) {
    return REAL(truncate)(path, size);
  }
  const int number = ::open(path, O_WRONLY);
  const int result = number < 0 ? -1 : ::ftruncate(number, size);
  ::close(number);
  return result;
}
int truncate64(const char* path, off64_t size) noexcept { return truncate(path, size); }

// Nobody else uses the disk, so all may do everything. Times and owners are not kept.
int chmod(const char* path, mode_t mode) noexcept {
  return Process::current() == nullptr ? REAL(chmod)(path, mode) : access(path, F_OK);
}
int fchmodat(int at, const char* path, mode_t mode, int flags) noexcept {
  return Process::current() == nullptr ? REAL(fchmodat)(at, path, mode, flags) : 0;
}
int fchmod(int number, mode_t mode) noexcept {
  return Process::current() == nullptr ? REAL(fchmod)(number, mode) : 0;
}
int chown(const char* path, uid_t user, gid_t group) noexcept {
  return Process::current() == nullptr ? REAL(chown)(path, user, group) : access(path, F_OK);
}
int fchown(int number, uid_t user, gid_t group) noexcept {
  return Process::current() == nullptr ? REAL(fchown)(number, user, group) : 0;
}
int utimensat(int at, const char* path, const timespec times[2], int flags) noexcept {
  return Process::current() == nullptr ? REAL(utimensat)(at, path, times, flags) : 0;
}
int futimens(int number, const timespec times[2]) noexcept {
  return Process::current() == nullptr ? REAL(futimens)(number, times) : 0;
}
GUESTS_REFUSE(int, link, (const char* from, const char* to), (from, to), noexcept)
GUESTS_REFUSE(int, symlink, (const char* from, const char* to), (from, to), noexcept)
GUESTS_REFUSE(int, mkfifo, (const char* path, mode_t mode), (path, mode), noexcept)
GUESTS_REFUSE(char*, mkdtemp, (char* pattern), (pattern), noexcept)
GUESTS_REFUSE(std::FILE*, tmpfile, (), (), )
GUESTS_REFUSE(std::FILE*, freopen, (const char* path, const char* mode, std::FILE* file),
              (path, mode, file), )

char* realpath(const char* path, char* into) noexcept {
  Process* process = Process::current();
  const std::string whole = process == nullptr ? "" : guests::absolute(*process, AT_FDCWD, path);
  const guests::Place place =
      process == nullptr ? guests::Place::real : guests::place_of(*process, whole);
  if (place != guests::Place::file && place != guests::Place::directory) {
    return REAL(realpath)(path, into);
  }
  return into == nullptr ? ::strdup(whole.c_str()) : std::strcpy(into, whole.c_str());
}
char* getcwd(char* into, std::size_t size) noexcept {
  Process* process = Process::current();
  if (process == nullptr) {
    return REAL(getcwd)(into, size);
  }
  const std::string& folder = process->folder();
  if (into == nullptr) {
    return ::strdup(folder.c_str());
  }
  if (size <= folder.size()) {
    errno = ERANGE;
    return nullptr;
  }
  return std::strcpy(into, folder.c_str());
}
int chdir(const char* path) noexcept {
  Process* process = Process::current();
  if (process == nullptr) {
    return REAL(chdir)(path);
  }
  const std::string whole = guests::absolute(*process, AT_FDCWD, path);
  const guests::Place place = guests::place_of(*process, whole);
  if (place != guests::Place::directory && place != guests::Place::real_folder) {
    return told(-ENOENT);
  }
  process->set_folder(whole);
  return 0;
}

}  // extern "C"
