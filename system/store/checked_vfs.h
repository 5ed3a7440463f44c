// A VFS that stands between SQLite and the VFS that stores the files. It writes a checksum into
// each page of a database file and verifies it when the page is read; a mismatch fails with
// SQLITE_IOERR_DATA. It protects the rollback journal in the same way (journal_file.h).
//
// Modelled on SQLite's checksum VFS, https://www.sqlite.org/cksumvfs.html. Unlike that one it
// accepts a single page size, so nothing in the file can switch the checks off.
//
// SQLite keeps one list of VFSs per process. This VFS is in the list only while a connection is
// being opened, and never as the default, so it cannot affect other connections. As a consequence,
// SQLite operations that look up the connection's VFS by name later fail: ATTACH and VACUUM.
//
// Limits: pages of kPageBytes with kChecksumBytes reserved; no memory-mapped I/O; a write that the
// medium lost goes undetected (page_checksum.h). SQLite's first read of the header, before it has a
// lock, is not checked; SQLite reads the page again, checked, before it relies on it.
//
// A read returns only a page that was once written to that place. Otherwise the error names the
// page.
//
// Which damage is detected:
// - flipped bits, at rest or on the way: always, when the page is read
// - torn write of a page, half a page lost or misdirected: unless an older version of the page
//   results
// - a page written to another page's place: where it landed, but not where it is missing
// - a flipped bit in a journal that is played back: always; flips in its magic and its number of
//   records are repaired
// - a free leaf that is damaged: does not matter; overwritten at the next start
//
// Damage that goes undetected leaves an older page in place of a newer one, and the older page
// matches its checksum. Only something outside the page can reveal it: SQLite's structure
// (sometimes), the reference of the properties, or another replica's `content_hash`.
//
// Decisions:
// - SQLite's own checksum VFS reads from the file's header whether to check, so a flipped bit there
//   switches the checks off.
// - The checksum of a journal's header is written before the sync that precedes its magic. So a
//   header with magic and a wrong checksum is damage, never the result of a power loss. SQLite's
//   own checksum would not do: a mismatch ends the playback quietly, as a torn end would.
// - If the VFS stayed in SQLite's list, it would become the default when the VFS of a simulated
//   world is removed, and would outlive that world.
// - Gaps are filled with valid pages. SQLite does not write pages that a transaction took and gave
//   back, so the file would have zeros there. A lost extent also reads as zeros, so a page of zeros
//   without a checksum must count as damage.
#pragma once

#include <sqlite3.h>

#include <string>

namespace store {

class CheckedVfs {
 public:
  // `base`: the name of the VFS below; empty for SQLite's default.
  explicit CheckedVfs(const std::string& base);
  CheckedVfs(const CheckedVfs&) = delete;
  CheckedVfs& operator=(const CheckedVfs&) = delete;

  // Calls sqlite3_open_v2. REQUIRES: this object and the VFS below outlive the connection.
  int open(const std::string& path, int flags, sqlite3*& handle);

 private:
  sqlite3_vfs* base_;
  std::string name_;
  sqlite3_vfs vfs_{};
};

}  // namespace store
