#include "simnet/guests/kernel/files/open_file.h"

#include <algorithm>
#include <utility>

#include "simnet/guests/times.h"

namespace guests::kernel {

Watch::Watch(OpenFile& file, std::function<void(Events)> changed)
    : file_(&file), changed_(std::move(changed)) {
  file.watches_.push_back(this);
}

Watch::~Watch() {
  if (file_ != nullptr) {
    std::erase(file_->watches_, this);
  }
}

OpenFile::~OpenFile() {
  for (const auto* work : {&release_locks, &tell_closed}) {
    if (*work) {
      (*work)();
    }
  }
  for (Watch* watch : watches_) {
    watch->file_ = nullptr;
  }
}

struct stat OpenFile::status_of(mode_t mode, std::size_t size, Owner owner) {
  struct stat status{};
  status.st_mode = mode;
  status.st_nlink = 1;
  status.st_uid = owner.user;
  status.st_gid = owner.group;
  status.st_size = static_cast<off_t>(size);
  status.st_blksize = 4096;
  status.st_blocks = (status.st_size + 511) / 512;
  status.st_atim = status.st_mtim = status.st_ctim = timespec_of(kWallEpoch);
  return status;
}

void OpenFile::announce(Events events) {
  for (Watch* watch : watches_) {
    watch->changed_(events);
  }
}

bool Descriptors::has_room() const {
  return end() < limit || std::any_of(
                              entries_.begin(), entries_.begin() + limit,
                              [](const Entry& entry) { return !entry.file; });
}

void Descriptors::close(int number) { on_close(*std::exchange(at(number), {}).file); }

void Descriptors::close_all() {
  for (int number = 0; number < end(); ++number) {
    if (has(number)) {
      close(number);
    }
  }
}

int Descriptors::first_free(int from) const {
  while (has(from)) {
    ++from;
  }
  require(from < limit, EMFILE);
  return from;
}

int Descriptors::add(std::shared_ptr<OpenFile> file, int flags, int number) {
  number = number < 0 ? first_free() : number;
  if (has(number)) {
    close(number);
  }
  entries_.resize(static_cast<std::size_t>(std::max(end(), number + 1)));
  file->flags |= flags & O_NONBLOCK;
  entries_[static_cast<std::size_t>(number)] = {std::move(file), (flags & O_CLOEXEC) != 0};
  return number;
}

Descriptors::Entry& Descriptors::at(int number) {
  require(has(number), EBADF);
  return entries_[static_cast<std::size_t>(number)];
}

}  // namespace guests::kernel
