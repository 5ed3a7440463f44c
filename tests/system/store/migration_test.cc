#include "system/store/migration.h"

#include <gtest/gtest.h>

namespace migration_tests {
namespace {

store::Schema notes_with(const char* third) {
  return {"notes.db",
          0,
          {"CREATE TABLE notes(text); INSERT INTO notes VALUES ('kept')",
           "ALTER TABLE notes ADD COLUMN day DEFAULT 1", third}};
}

std::vector<std::string> note_in(store::Database& database) {
  store::Query row = database.query("SELECT * FROM notes");
  return row.step() ? row.texts() : std::vector<std::string>();
}

TEST(Migration, TakesEachStepOnce) {
  store::Database database({":memory:", ""});
  const store::Schema schema = notes_with("UPDATE notes SET day = day + 1");
  store::migrate(database, schema);
  store::migrate(database, schema);
  EXPECT_EQ(note_in(database), (std::vector<std::string>{"kept", "2"}));
}

TEST(Migration, AStepThatFailsLeavesTheVersionBeforeIt) {
  store::Database database({":memory:", ""});
  EXPECT_THROW(store::migrate(database, notes_with("DELETE FROM notes; DROP TABLE none")),
               store::Error);
  EXPECT_EQ(store::version_of(database), 2);
  EXPECT_EQ(note_in(database), (std::vector<std::string>{"kept", "1"}));
}

TEST(Migration, ALaterVersionIsLeftAlone) {
  store::Database database({":memory:", ""});
  database.execute("PRAGMA user_version = 4");
  EXPECT_THROW(store::migrate(database, notes_with("")), store::Error);
  EXPECT_EQ(store::version_of(database), 4);
}

}  // namespace
}  // namespace migration_tests
