// Opens the database of a campaign. Checks that the file is one of this program and has a known
// version, and locks it against a second writer. docs/reference/file-formats.md documents the
// tables.
//
// Decisions:
// - The numbers of faults and probes are stored per run and added up when they are shown. So
//   merging databases that overlap counts nothing twice.
// - The library uses SQLite directly, not `system/store`, which sets up the database of a server
//   (page checksums, one connection that excludes readers) and takes its files from an `Env`.
// - A database is opened for writing even to show it, because SQLite must first roll back what a
//   killed writer left.
#pragma once

#include <memory>
#include <string>

#include "traces/fuzz/sqlite.h"

namespace fuzz {

inline constexpr std::int64_t kApplicationId = 0x64706633;  // "dpf3"
inline constexpr std::int64_t kSchemaVersion = 2;

class CampaignFile {
 public:
  // With Access::read and Access::write the file must exist. Errors: faults::InputError with one
  // line that names the file, which is then unchanged.
  CampaignFile(const std::string& path, Access access);
  ~CampaignFile();
  CampaignFile(const CampaignFile&) = delete;
  CampaignFile& operator=(const CampaignFile&) = delete;

  Sqlite& database() { return *database_; }

 private:
  void lock();
  void recognise(Access access);

  const std::string path_;
  // Closed after the database, because closing any descriptor of the file ends SQLite's own locks.
  int lock_ = -1;
  std::unique_ptr<Sqlite> database_;
};

}  // namespace fuzz
