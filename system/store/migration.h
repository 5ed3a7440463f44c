// How every database gets its tables. Its `user_version` counts the steps that it has taken. Each
// step is one transaction together with its number, so a crash leaves one version or the next.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "system/store/database.h"

namespace store {

using Step = std::string;  // the statements that lead to a version from the one before

struct Schema {
  std::string_view name;    // of the file, for errors
  std::int64_t oldest = 0;  // the version with which the steps begin
  std::vector<Step> steps;

  std::int64_t latest() const { return oldest + std::ssize(steps); }
};

// 0: the database is new, or has never had one.
std::int64_t version_of(Database& database);

// Takes the steps to the latest version. Errors: store::Error; SQLITE_MISMATCH, with nothing
// changed, when the database has a version that the schema does not know.
void migrate(Database& database, const Schema& schema);
// Only the check of migrate().
void require_known(const Schema& schema, std::int64_t version);

}  // namespace store
