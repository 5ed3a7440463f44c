// A backup is a folder: `ledger/` with books, archive and log, `bank/`, `auditor/`, the secrets,
// the currency, and `backup.json`, which lists them and is written last.
//
// Its moment is the entry with which the ledger's books end. Bank and auditor are copied
// afterwards, so they have everything up to it; a restore drops what they have more.
//
// Errors everywhere: StartError.
#pragma once

#include <boost/describe.hpp>
#include <cstdint>
#include <string>
#include <vector>

#include "system/serve/office.h"

namespace serve {

struct BackupFile {
  std::string name;  // below the backup's folder
  std::int64_t bytes = 0;
  std::string sha256;
};
BOOST_DESCRIBE_STRUCT(BackupFile, (), (name, bytes, sha256))

struct Backup {
  std::int64_t format = 1;
  std::int64_t entry = 0;
  std::int64_t at_us = 0;  // of that entry, in Unix time
  std::vector<BackupFile> files;
};
BOOST_DESCRIBE_STRUCT(Backup, (), (format, entry, at_us, files))

inline constexpr const char* kBackupList = "backup.json";

// A server does not give its part now. Another try may work.
class NoBackup : public StartError {
 public:
  using StartError::StartError;
};

// `folder` must be new or empty, and is so again after an error. Errors: also NoBackup.
Backup take_backup(Office& office, const std::string& folder);

// The list alone.
Backup read_backup(const std::string& folder);
// Errors: `path` is not what the list says of the file. `folder`: of the backup, for the error.
void require_intact(const BackupFile& file, const std::string& path, const std::string& folder);

}  // namespace serve
