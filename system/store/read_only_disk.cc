#include "system/store/read_only_disk.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <new>
#include <span>
#include <utility>

#include "system/store/error.h"

namespace store {

// A file on the disk, with the blocks that were written laid over it.
class ReadOnlyDisk::File {
 public:
  File(std::string path, sqlite3_int64 size) : path_(std::move(path)), size_(size), stored_(size) {}
  ~File() { close(); }
  File(const File&) = delete;
  File& operator=(const File&) = delete;

  sqlite3_int64 size() const { return size_; }

  int read(std::span<char> into, sqlite3_int64 at) {
    const bool is_short = at + std::ssize(into) > size_;
    if (!read_stored(into, at)) {
      return SQLITE_IOERR_READ;
    }
    for (auto block = written_.lower_bound(at / kBlock);
         block != written_.end() && block->first * kBlock < at + std::ssize(into); ++block) {
      const sqlite3_int64 begin = std::max(at, block->first * kBlock);
      const sqlite3_int64 end = std::min(at + std::ssize(into), (block->first + 1) * kBlock);
      std::copy_n(block->second.begin() + begin % kBlock, end - begin, into.begin() + (begin - at));
    }
    return is_short ? SQLITE_IOERR_SHORT_READ : SQLITE_OK;
  }

  int write(std::span<const char> bytes, sqlite3_int64 at) {
    while (!bytes.empty()) {
      const auto [block, is_new] = written_.try_emplace(at / kBlock, kBlock, '\0');
      if (is_new && !read_stored(block->second, at - at % kBlock)) {
        return SQLITE_IOERR_READ;
      }
      const auto count = std::min<sqlite3_int64>(std::ssize(bytes), kBlock - at % kBlock);
      std::copy_n(bytes.begin(), count, block->second.begin() + at % kBlock);
      bytes = bytes.subspan(static_cast<std::size_t>(count));
      at += count;
      size_ = std::max(size_, at);
    }
    return SQLITE_OK;
  }

  int truncate(sqlite3_int64 size) {
    written_.erase(written_.upper_bound(size / kBlock), written_.end());
    if (const auto last = written_.find(size / kBlock); last != written_.end()) {
      std::fill(last->second.begin() + size % kBlock, last->second.end(), '\0');
    }
    size_ = size;
    stored_ = std::min(stored_, size);
    return SQLITE_OK;
  }

  // A log has more files than a process may have open. The next read opens it again.
  void close() {
    if (descriptor_ >= 0) {
      ::close(std::exchange(descriptor_, -1));
    }
  }

 private:
  static constexpr sqlite3_int64 kBlock = 4096;

  bool read_stored(std::span<char> into, sqlite3_int64 at) {
    std::ranges::fill(into, '\0');
    const auto count = std::clamp<sqlite3_int64>(stored_ - at, 0, std::ssize(into));
    if (count > 0 && descriptor_ < 0) {
      descriptor_ = ::open(path_.c_str(), O_RDONLY | O_CLOEXEC);
    }
    return count == 0 ||
           ::pread(descriptor_, into.data(), static_cast<std::size_t>(count), at) == count;
  }

  const std::string path_;
  int descriptor_ = -1;
  sqlite3_int64 size_;
  sqlite3_int64 stored_;  // how many bytes of the file on the disk still count
  std::map<sqlite3_int64, std::string> written_;
};

// What SQLite allocates for an open file.
struct ReadOnlyDisk::Handle {
  sqlite3_file base;
  File* file;

  static File& of(sqlite3_file* handle) { return *reinterpret_cast<Handle*>(handle)->file; }

  static constexpr sqlite3_io_methods methods() {
    sqlite3_io_methods made{};
    made.iVersion = 1;
    made.xClose = [](sqlite3_file* handle) {
      of(handle).close();
      return SQLITE_OK;
    };
    made.xRead = [](sqlite3_file* handle, void* into, int count, sqlite3_int64 at) {
      return of(handle).read({static_cast<char*>(into), static_cast<std::size_t>(count)}, at);
    };
    made.xWrite = [](sqlite3_file* handle, const void* from, int count, sqlite3_int64 at) {
      return of(handle).write({static_cast<const char*>(from), static_cast<std::size_t>(count)},
                              at);
    };
    made.xTruncate = [](sqlite3_file* handle, sqlite3_int64 size) {
      return of(handle).truncate(size);
    };
    made.xFileSize = [](sqlite3_file* handle, sqlite3_int64* size) {
      *size = of(handle).size();
      return SQLITE_OK;
    };
    made.xSync = made.xLock = made.xUnlock = [](sqlite3_file*, int) { return SQLITE_OK; };
    made.xCheckReservedLock = [](sqlite3_file*, int* is_reserved) {
      *is_reserved = 0;
      return SQLITE_OK;
    };
    made.xFileControl = [](sqlite3_file*, int, void*) { return SQLITE_NOTFOUND; };
    made.xSectorSize = [](sqlite3_file*) { return 4096; };
    made.xDeviceCharacteristics = [](sqlite3_file*) { return SQLITE_IOCAP_POWERSAFE_OVERWRITE; };
    return made;
  }
};

std::shared_ptr<ReadOnlyDisk::File> ReadOnlyDisk::find(const char* path) {
  if (const auto known = files_.find(path); known != files_.end()) {
    return known->second;
  }
  struct stat status{};
  if (::stat(path, &status) == 0 ? !S_ISREG(status.st_mode) || ::access(path, R_OK) != 0
                                 : errno != ENOENT) {
    return nullptr;
  }
  return files_[path] = std::make_shared<File>(path, status.st_size);
}

// Everything but files is left to SQLite's own VFS, whose other functions need no state.
ReadOnlyDisk::ReadOnlyDisk()
    : name_("read-only-" + std::to_string(reinterpret_cast<std::uintptr_t>(this))),
      vfs_(*sqlite3_vfs_find("unix")) {
  static constexpr sqlite3_io_methods kMethods = Handle::methods();
  vfs_.iVersion = 2;
  vfs_.pNext = nullptr;
  vfs_.zName = name_.c_str();
  vfs_.pAppData = this;
  vfs_.szOsFile = sizeof(Handle);
  vfs_.xOpen = [](sqlite3_vfs* vfs, const char* path, sqlite3_file* into, int flags, int* granted) {
    File* const file =
        path == nullptr ? nullptr : static_cast<ReadOnlyDisk*>(vfs->pAppData)->find(path).get();
    new (into) Handle{{file == nullptr ? nullptr : &kMethods}, file};
    if (granted != nullptr) {
      *granted = flags;
    }
    return file == nullptr ? SQLITE_CANTOPEN : SQLITE_OK;
  };
  vfs_.xDelete = [](sqlite3_vfs* vfs, const char* path, int) {
    const auto file = static_cast<ReadOnlyDisk*>(vfs->pAppData)->find(path);
    return file ? file->truncate(0) : SQLITE_IOERR_DELETE;
  };
  // As for SQLite's own, an empty file is none.
  vfs_.xAccess = [](sqlite3_vfs* vfs, const char* path, int, int* is_there) {
    const auto file = static_cast<ReadOnlyDisk*>(vfs->pAppData)->find(path);
    *is_there = !file || file->size() > 0 ? 1 : 0;
    return SQLITE_OK;
  };
  if (const int code = sqlite3_vfs_register(&vfs_, 0); code != SQLITE_OK) {
    throw Error(code, sqlite3_errstr(code));
  }
}

ReadOnlyDisk::~ReadOnlyDisk() { sqlite3_vfs_unregister(&vfs_); }

}  // namespace store
