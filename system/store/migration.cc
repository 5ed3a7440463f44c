#include "system/store/migration.h"

namespace store {

std::int64_t version_of(Database& database) { return database.integer("PRAGMA user_version"); }

void require_known(const Schema& schema, std::int64_t version) {
  if (version < schema.oldest || version > schema.latest()) {
    throw Error(SQLITE_MISMATCH, std::string(schema.name) + " has version " +
                                     std::to_string(version) + ", and this program knows " +
                                     std::to_string(schema.oldest) + " to " +
                                     std::to_string(schema.latest()));
  }
}

void migrate(Database& database, const Schema& schema) {
  std::int64_t version = version_of(database);
  require_known(schema, version);
  while (version < schema.latest()) {
    const Step& step = schema.steps.at(static_cast<std::size_t>(version++ - schema.oldest));
    Transaction transaction(database);
    database.execute(step.c_str());
    database.execute(("PRAGMA user_version = " + std::to_string(version)).c_str());
    transaction.commit();
  }
}

}  // namespace store
