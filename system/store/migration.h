// How every database gets its tables. Its `user_version` counts the steps that it has taken. Each
// step is one transaction together with its number, so a crash leaves one version or the next.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "system/store/database.h"

namespace store {

struct Step {
  std::string up;         // statements that lead to this version from the one before
  std::string down = {};  // and back, for a return to an earlier release
};

struct Schema {
  std::string_view name;    // of the file, for errors
  std::int64_t oldest = 0;  // the version with which the steps begin
  std::vector<Step> steps;

  std::int64_t latest() const { return oldest + std::ssize(steps); }
};

// 0: the database is new, or has never had one.
std::int64_t version_of(Database& database);

// Takes the steps, up or down, to the version `wanted`. Errors: store::Error; SQLITE_MISMATCH, with
// nothing changed, when the database has a version that the schema does not know.
void migrate(Database& database, const Schema& schema, std::int64_t wanted);
inline void migrate(Database& database, const Schema& schema) {
  migrate(database, schema, schema.latest());
}
// Only the check of migrate().
void require_known(const Schema& schema, std::int64_t version);

}  // namespace store
