#include "system/store/checked_vfs.h"

#include <algorithm>

#include "system/probe/probe.h"
#include "system/store/checked_file.h"
#include "system/store/journal_file.h"

namespace store {
namespace {

sqlite3_vfs& base(sqlite3_vfs* vfs) { return *static_cast<sqlite3_vfs*>(vfs->pAppData); }

int open_file(sqlite3_vfs* vfs, const char* path, sqlite3_file* file, int flags,
              int* out_flags) noexcept {
  sqlite3_vfs& below = base(vfs);
  // SQLite opens a journal with CREATE to write it, with READONLY to see whether it is hot, and
  // with READWRITE alone to play it back.
  probe::hit_if<"store.hot_journal_played_back">((flags & SQLITE_OPEN_MAIN_JOURNAL) != 0 &&
                                                 (flags & SQLITE_OPEN_READWRITE) != 0 &&
                                                 (flags & SQLITE_OPEN_CREATE) == 0);
  if ((flags & SQLITE_OPEN_MAIN_DB) != 0) {
    return open_checked_file(below, path, file, flags, out_flags);
  }
  if ((flags & SQLITE_OPEN_MAIN_JOURNAL) != 0) {
    return open_journal_file(below, path, file, flags, out_flags);
  }
  return below.xOpen(&below, path, file, flags, out_flags);
}

// All other calls go to the VFS below.
template <auto method, class Result, class... Args>
Result to_base(sqlite3_vfs* vfs, Args... args) noexcept {
  return (base(vfs).*method)(&base(vfs), args...);
}

}  // namespace

CheckedVfs::CheckedVfs(const std::string& base)
    : base_(sqlite3_vfs_find(base.empty() ? nullptr : base.c_str())) {
  if (base_ == nullptr) {
    return;
  }
  // The name must differ from that of every VFS registered at the same time, also by another
  // thread.
  char name[40];
  sqlite3_snprintf(sizeof name, name, "checked-%p", static_cast<void*>(this));
  name_ = name;
  vfs_.iVersion = std::min(base_->iVersion, 2);
  vfs_.szOsFile = std::max(checked_file_bytes(*base_), journal_file_bytes(*base_));
  vfs_.mxPathname = base_->mxPathname;
  vfs_.zName = name_.c_str();
  vfs_.pAppData = base_;
  vfs_.xOpen = open_file;
  vfs_.xDelete = to_base<&sqlite3_vfs::xDelete>;
  vfs_.xAccess = to_base<&sqlite3_vfs::xAccess>;
  vfs_.xFullPathname = to_base<&sqlite3_vfs::xFullPathname>;
  vfs_.xDlOpen = to_base<&sqlite3_vfs::xDlOpen>;
  vfs_.xDlError = to_base<&sqlite3_vfs::xDlError>;
  vfs_.xDlSym = to_base<&sqlite3_vfs::xDlSym>;
  vfs_.xDlClose = to_base<&sqlite3_vfs::xDlClose>;
  vfs_.xRandomness = to_base<&sqlite3_vfs::xRandomness>;
  vfs_.xSleep = to_base<&sqlite3_vfs::xSleep>;
  vfs_.xCurrentTime = to_base<&sqlite3_vfs::xCurrentTime>;
  vfs_.xGetLastError = to_base<&sqlite3_vfs::xGetLastError>;
  if (vfs_.iVersion >= 2) {
    vfs_.xCurrentTimeInt64 = to_base<&sqlite3_vfs::xCurrentTimeInt64>;
  }
}

int CheckedVfs::open(const std::string& path, int flags, sqlite3*& handle) {
  if (base_ == nullptr) {
    return SQLITE_ERROR;
  }
  if (const int code = sqlite3_vfs_register(&vfs_, 0); code != SQLITE_OK) {
    return code;
  }
  const int code = sqlite3_open_v2(path.c_str(), &handle, flags, vfs_.zName);
  sqlite3_vfs_unregister(&vfs_);
  return code;
}

}  // namespace store
