#include "system/store/plain_file.h"

#include <algorithm>

#include "system/probe/tracepoint.h"

namespace store {
namespace {

// SQLite's VFS for Unix cannot write 128 KiB or more at once: it calls the disk full.
constexpr std::size_t kPiece_bytes = 1 << 16;

sqlite3_vfs& vfs_of(const env::DatabaseFile& file) {
  sqlite3_vfs* const vfs = sqlite3_vfs_find(file.vfs.empty() ? nullptr : file.vfs.c_str());
  if (vfs == nullptr) {
    throw Error(SQLITE_CANTOPEN, file.path + ": there is no VFS called " + file.vfs);
  }
  return *vfs;
}

}  // namespace

bool PlainFile::exists(const env::DatabaseFile& file) {
  sqlite3_vfs& vfs = vfs_of(file);
  int answer = 0;
  if (const int code = vfs.xAccess(&vfs, file.path.c_str(), SQLITE_ACCESS_EXISTS, &answer);
      code != SQLITE_OK) {
    throw Error(code, file.path + " cannot be looked for: " + sqlite3_errstr(code));
  }
  return answer != 0;
}

// SQLite syncs the directory of a new file only for journals, so that is what the file calls
// itself.
PlainFile::PlainFile(const env::DatabaseFile& file) : path_(file.path) {
  sqlite3_vfs& vfs = vfs_of(file);
  memory_ = std::make_unique<std::byte[]>(static_cast<std::size_t>(vfs.szOsFile));
  file_ = reinterpret_cast<sqlite3_file*>(memory_.get());
  const int flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_SUPER_JOURNAL;
  require(vfs.xOpen(&vfs, path_.c_str(), file_, flags, nullptr), "cannot be opened");
}

PlainFile::~PlainFile() { file_->pMethods->xClose(file_); }

void PlainFile::require(int code, const char* what) const {
  if (code != SQLITE_OK) {
    throw Error(code, path_ + " " + what + ": " + sqlite3_errstr(code));
  }
}

std::uint64_t PlainFile::size() const {
  sqlite3_int64 size = 0;
  require(file_->pMethods->xFileSize(file_, &size), "does not tell its size");
  return static_cast<std::uint64_t>(size);
}

std::string PlainFile::read(std::uint64_t offset, std::size_t count) const {
  const std::uint64_t end = size();
  std::string bytes(offset < end ? std::min<std::uint64_t>(count, end - offset) : 0, '\0');
  if (!bytes.empty()) {
    require(file_->pMethods->xRead(file_, bytes.data(), static_cast<int>(bytes.size()),
                                   static_cast<sqlite3_int64>(offset)),
            "cannot be read");
  }
  return bytes;
}

void PlainFile::write(std::uint64_t offset, std::string_view bytes) {
  probe::tracepoint(FileChange{name(), FileChange::Kind::write, offset, bytes});
  while (!bytes.empty()) {
    const std::string_view piece = bytes.substr(0, kPiece_bytes);
    require(file_->pMethods->xWrite(file_, piece.data(), static_cast<int>(piece.size()),
                                    static_cast<sqlite3_int64>(offset)),
            "cannot be written");
    offset += piece.size();
    bytes.remove_prefix(piece.size());
  }
}

void PlainFile::truncate(std::uint64_t size) {
  probe::tracepoint(FileChange{name(), FileChange::Kind::truncate, size});
  require(file_->pMethods->xTruncate(file_, static_cast<sqlite3_int64>(size)), "cannot be cut");
}

void PlainFile::sync() {
  probe::tracepoint(FileChange{name(), FileChange::Kind::sync});
  require(file_->pMethods->xSync(file_, SQLITE_SYNC_NORMAL), "cannot be synced");
}

}  // namespace store
